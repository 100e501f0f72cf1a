package org.parasift.train.news.internal.knowledge;

import java.util.Arrays;
import java.util.Comparator;
import java.util.SplittableRandom;

/** A sparse matrix, written row by row, with a truncated singular value decomposition. */
final class SparseMatrix {
    /** Extra dimensions to iterate, because the last ones converge slowly. */
    static final int SPARE = 10;

    private static final int ITERATIONS = 3;
    private static final int SWEEPS = 30;

    /** Eigenvalues below this fraction of the greatest count as 0. */
    private static final double LEAST = 1e-12;

    private final int columns;
    /** The start of each row, followed by the end of the last. */
    private final int[] start;

    private int rows;
    private final int[] column;
    private final float[] value;
    private int size;

    /** Creates an empty square matrix with room for {@code capacity} values. */
    SparseMatrix(int columns, int capacity) {
        this.columns = columns;
        this.start = new int[columns + 1];
        this.column = new int[capacity];
        this.value = new float[capacity];
    }

    /** Adds a number to the row that is being written. */
    void add(int at, float number) {
        column[size] = at;
        value[size++] = number;
    }

    void endRow() {
        start[++rows] = size;
    }

    /**
     * Returns each column's entries in the first right singular vectors, weighted by the square roots of the singular
     * values. Uses randomized subspace iteration (Halko, Martinsson and Tropp 2011).
     */
    float[][] columnVectors(int dimensions, long seed) {
        int width = dimensions + SPARE;
        SplittableRandom random = new SplittableRandom(seed);
        double[][] basis = new double[columns][width];
        for (double[] row : basis) {
            Arrays.setAll(row, d -> random.nextDouble() - 0.5);
        }
        for (int i = 0; i < ITERATIONS; i++) {
            basis = transposedTimes(times(basis));
            // Orthonormalizes the basis; columns that depend on others become 0.
            basis = alongEigenvectors(basis, basis, width, -0.5);
        }
        // Rayleigh and Ritz: within the subspace the directions of the singular vectors.
        double[][] vectors = alongEigenvectors(basis, times(basis), dimensions, 0.25);
        float[][] floats = new float[columns][dimensions];
        for (int c = 0; c < columns; c++) {
            for (int d = 0; d < dimensions; d++) {
                floats[c][d] = (float) vectors[c][d];
            }
        }
        return floats;
    }

    /** Multiplies this matrix by a dense one. */
    private double[][] times(double[][] of) {
        double[][] product = new double[rows][of[0].length];
        for (int row = 0; row < rows; row++) {
            for (int i = start[row]; i < start[row + 1]; i++) {
                add(value[i], of[column[i]], product[row]);
            }
        }
        return product;
    }

    /** Multiplies the transpose of this matrix by a dense one. */
    private double[][] transposedTimes(double[][] of) {
        double[][] product = new double[columns][of[0].length];
        for (int row = 0; row < rows; row++) {
            for (int i = start[row]; i < start[row + 1]; i++) {
                add(value[i], of[row], product[column[i]]);
            }
        }
        return product;
    }

    /** Projects a matrix on the first eigenvectors of another's Gram matrix, weighted by a power of their eigenvalues. */
    private static double[][] alongEigenvectors(double[][] matrix, double[][] other, int count, double power) {
        int width = other[0].length;
        double[][] products = new double[width][width];
        for (double[] row : other) {
            for (int d = 0; d < width; d++) {
                add(row[d], row, products[d]);
            }
        }
        double[][] vectors = eigenvectors(products);
        Integer[] order = new Integer[width];
        Arrays.setAll(order, d -> d);
        Arrays.sort(order, Comparator.comparingDouble((Integer d) -> -products[d][d]));
        double least = LEAST * products[order[0]][order[0]];
        double[][] weighted = new double[width][count];
        for (int d = 0; d < count; d++) {
            int from = order[d];
            double weight = products[from][from] > least ? StrictMath.pow(products[from][from], power) : 0;
            for (int e = 0; e < width; e++) {
                weighted[e][d] = weight * vectors[e][from];
            }
        }
        double[][] product = new double[matrix.length][count];
        for (int row = 0; row < matrix.length; row++) {
            for (int d = 0; d < width; d++) {
                add(matrix[row][d], weighted[d], product[row]);
            }
        }
        return product;
    }

    private static void add(double factor, double[] from, double[] into) {
        for (int d = 0; d < into.length; d++) {
            into[d] += factor * from[d];
        }
    }

    /** Jacobi's method: {@code matrix} becomes diagonal, its eigenvectors are returned as columns. */
    private static double[][] eigenvectors(double[][] matrix) {
        int n = matrix.length;
        double[][] vectors = new double[n][n];
        for (int i = 0; i < n; i++) {
            vectors[i][i] = 1;
        }
        for (int sweep = 0; sweep < SWEEPS; sweep++) {
            for (int p = 0; p < n; p++) {
                for (int q = p + 1; q < n; q++) {
                    if (Math.abs(matrix[p][q]) > 1e-14 * Math.sqrt(Math.abs(matrix[p][p] * matrix[q][q]))) {
                        rotate(matrix, vectors, p, q);
                    }
                }
            }
        }
        return vectors;
    }

    private static void rotate(double[][] matrix, double[][] vectors, int p, int q) {
        double theta = (matrix[q][q] - matrix[p][p]) / (2 * matrix[p][q]);
        double tangent = (theta < 0 ? -1 : 1) / (Math.abs(theta) + Math.sqrt(theta * theta + 1));
        double cosine = 1 / Math.sqrt(tangent * tangent + 1);
        double sine = tangent * cosine;
        rotateColumns(matrix, p, q, cosine, sine);
        for (int k = 0; k < matrix.length; k++) {
            double a = matrix[p][k];
            double b = matrix[q][k];
            matrix[p][k] = cosine * a - sine * b;
            matrix[q][k] = sine * a + cosine * b;
        }
        rotateColumns(vectors, p, q, cosine, sine);
    }

    private static void rotateColumns(double[][] matrix, int p, int q, double cosine, double sine) {
        for (double[] row : matrix) {
            double a = row[p];
            row[p] = cosine * a - sine * row[q];
            row[q] = sine * a + cosine * row[q];
        }
    }
}

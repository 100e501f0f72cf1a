package org.parasift.train.news.internal.knowledge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SparseMatrixTest {
    private static final int ROWS = 24;
    private static final int COLUMNS = 25;
    private static final int RANK = 3;

    /** A matrix of rank 3, a third of its rows empty. */
    private static double[][] dense() {
        SplittableRandom random = new SplittableRandom(7);
        double[][] matrix = new double[ROWS][COLUMNS];
        double[][] directions = new double[RANK][COLUMNS];
        for (double[] direction : directions) {
            for (int c = 0; c < COLUMNS; c += 2) {
                direction[c] = random.nextDouble() - 0.5;
            }
        }
        for (int r = 0; r < ROWS; r++) {
            for (int d = 0; d < RANK && r % 3 != 0; d++) {
                double share = random.nextDouble() * (d + 1);
                for (int c = 0; c < COLUMNS; c++) {
                    matrix[r][c] += share * directions[d][c];
                }
            }
        }
        return matrix;
    }

    private static SparseMatrix sparse(double[][] dense) {
        SparseMatrix matrix = new SparseMatrix(COLUMNS, ROWS * COLUMNS);
        for (double[] row : dense) {
            for (int c = 0; c < COLUMNS; c++) {
                if (row[c] != 0) {
                    matrix.add(c, (float) row[c]);
                }
            }
            matrix.endRow();
        }
        return matrix;
    }

    /** With A = U S V', the places are P = V sqrt(S): so P P' P P' is V S S V', which is A' A. */
    @Test
    void placesHoldWhatTheMatrixHolds() {
        double[][] dense = dense();
        float[][] places = sparse(dense).columnVectors(RANK, 1);
        double[][] products = new double[COLUMNS][COLUMNS];
        for (int a = 0; a < COLUMNS; a++) {
            for (int b = 0; b < COLUMNS; b++) {
                for (int d = 0; d < RANK; d++) {
                    products[a][b] += places[a][d] * places[b][d];
                }
            }
        }
        for (int a = 0; a < COLUMNS; a++) {
            for (int b = 0; b < COLUMNS; b++) {
                double found = 0;
                for (int c = 0; c < COLUMNS; c++) {
                    found += products[a][c] * products[c][b];
                }
                double expected = 0;
                for (double[] row : dense) {
                    expected += row[a] * row[b];
                }
                assertThat(found).isCloseTo(expected, within(1e-4));
            }
        }
    }

    @Test
    void dimensionsThatTheMatrixHasNotAreNothing() {
        for (float[] place : sparse(dense()).columnVectors(RANK + 2, 1)) {
            assertThat(place).hasSize(RANK + 2);
            assertThat(place[RANK]).isCloseTo(0, within(1e-3f));
            assertThat(place[RANK + 1]).isCloseTo(0, within(1e-3f));
        }
    }

    @Test
    void columnsOfAnEmptyMatrixLieNowhere() {
        for (float[] place : sparse(new double[ROWS][COLUMNS]).columnVectors(RANK, 1)) {
            assertThat(place).containsOnly(0);
        }
    }
}

package org.parasift.train.internal.solver;

/**
 * The weights and the steps of {@link LogisticTrainer}. A step gathers the weights of a row's columns in arrays, computes them in one loop
 * that the compiler vectorizes, and writes them back. The bias is the column after the last.
 */
interface Descent {
    void step(int row, int truth);

    /** Returns the weights after the last step, in a form that does not keep the matrix in memory. */
    Weights weights();

    /** The weights by {@link SolverMatrix} column and label. */
    interface Weights {
        double of(int column, int label);
    }
}

package org.parasift.train.internal.solver;

/**
 * One-vs-rest classification with L2 regularization, as in LibLinear.
 *
 * @param svm whether the loss is that of an SVM rather than the logistic loss
 * @param cost the inverse regularization strength
 * @param eps the stopping tolerance
 * @param balanced whether to weight rows in inverse proportion to the frequency of their label
 */
public record LibLinearProblem(boolean svm, double cost, double eps, boolean balanced) {}

package org.parasift.train.internal.metrics;

/** A method that gives the metrics of a set of predictions their 95% intervals. */
public interface Bounds {
    Range accuracy();

    Range macroF1();

    Range f1(int label);

    /** Returns the range of on-topic recall. Requires {@code spam} and one other label. */
    Range kept();

    Range averagePrecision();

    Range calibrationError();

    /** Returns the range of the spam recall at 99.5% on-topic recall. Requires {@code spam} and one other label. */
    Range recallAtKept();
}

package org.parasift.io.internal.job;

/**
 * What a job has done.
 *
 * @param records the number of records, including those of an interrupted run
 * @param failed how many of them failed
 * @param isSuccess whether the whole input was read, and no record failed unless reading was lenient
 * @param details describes the layout of plain text and the speed of a long run; empty if there is neither
 */
public record JobResult(long records, long failed, boolean isSuccess, String details) {
    /** Returns whether the only record failed, in which case its error says everything. */
    public boolean isSingleFailure() {
        return records == 1 && failed == 1;
    }
}

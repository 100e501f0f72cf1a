package org.parasift.io.internal.job;

import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Says how a run batches its records and measures its progress.
 *
 * @param minSize the least size that a record counts as in {@link OrderedTasks}
 * @param total the number of records, or 0 if they were not counted
 */
record Workload(long minSize, long total) {
    /** The records are processed about as fast as they are read. */
    static final Workload FAST = new Workload(0, 0);

    /** Gives batches of a few records, so that results arrive steadily. */
    private static final int SLOW_SIZE = 8 << 10;

    /** Counts records that take milliseconds each, because the reader's buffers alone hold minutes of such work. */
    static Workload slow(JobInput input) {
        return new Workload(SLOW_SIZE, input.isRereadable() ? count(InputReadings.streaming(input)) : 0);
    }

    private static long count(InputReadings readings) {
        try (InputReadings.Reading documents = readings.open()) {
            long count = 0;
            while (documents.hasNext()) {
                documents.next();
                count++;
            }
            return count;
        } catch (IOException | UncheckedIOException reportedByTheRun) {
            return 0;
        }
    }

    /** Returns the finished share of the records that were not skipped. Without a count, it is the share that has been read. */
    double share(long finished, long skipped, double read) {
        return total > skipped ? Math.min(1, (double) (finished - skipped) / (total - skipped)) : read;
    }
}

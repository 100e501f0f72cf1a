package org.parasift.io.internal.job;

import java.util.Optional;
import java.util.function.Supplier;

/** Shows how far a long step is. */
public interface JobProgress extends AutoCloseable {
    /** Counts the time from now. */
    void restart();

    /** Returns whether an update is due. This is cheap enough to call for every record. */
    boolean isDue();

    /** Shows the progress and the remaining time if an update is due. The fraction is negative if unknown. */
    void show(double share, Supplier<String> what);

    /** Formats a record count as a rate, such as {@code 1,234 records/s}. */
    String rate(long records);

    /** Formats the rate and the duration of a finished step, unless it was too short to measure. */
    Optional<String> speed(long records);

    @Override
    void close();
}

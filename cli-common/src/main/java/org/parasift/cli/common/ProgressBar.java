package org.parasift.cli.common;

import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.parasift.io.internal.job.JobProgress;

/**
 * Shows the progress of a long run on standard error: on a terminal as a bar that is rewritten in place, elsewhere as a line
 * every ten seconds. Runs of less than a second show nothing.
 */
public final class ProgressBar implements JobProgress {
    private static final long SECOND = 1_000_000_000L;
    private static final int CELLS = 20;

    /** Aligns a step with those that have a percentage. */
    private static final String NO_PERCENTAGE = "start  ";

    private final MessageStream messages;
    private final boolean bar;
    private final LongSupplier clock;
    private long start;
    private long next;

    ProgressBar(MessageStream messages, boolean resultsOnStandardOutput, LongSupplier clock) {
        this.messages = messages;
        this.bar = messages.hasStatus(resultsOnStandardOutput);
        this.clock = clock;
        this.start = clock.getAsLong();
        this.next = start + (bar ? SECOND : 10 * SECOND);
    }

    @Override
    public void restart() {
        start = clock.getAsLong();
    }

    public double seconds() {
        return (clock.getAsLong() - start) / (double) SECOND;
    }

    @Override
    public String rate(long records) {
        return String.format(Locale.ROOT, "%,.0f records/s", records / seconds());
    }

    @Override
    public boolean isDue() {
        return clock.getAsLong() - next >= 0;
    }

    @Override
    public void show(double share, Supplier<String> what) {
        if (isDue()) {
            next = clock.getAsLong() + (bar ? SECOND / 5 : 10 * SECOND);
            draw(share, what.get() + left(share));
        }
    }

    @Override
    public Optional<String> speed(long records) {
        return seconds() < 2 ? Optional.empty() : Optional.of(rate(records) + " for " + clockTime(seconds()));
    }

    /** Shows the start of a step immediately, with the remaining time on a terminal. Steps below 1% have no figure. */
    public void step(double share, String what) {
        if (share < 0.01) {
            draw(-1, NO_PERCENTAGE + what);
        } else {
            draw(share, bar ? what + left(share) : what);
        }
    }

    private String left(double share) {
        // Estimates from the first records are far too high, because the JVM is still warming up.
        boolean tooEarly = share < 0.01 && seconds() < 5;
        return tooEarly || share <= 0 || share >= 1 ? "" : ", " + clockTime(seconds() * (1 - share) / share) + " left";
    }

    private void draw(double share, String what) {
        String percent = share < 0 ? "" : String.format(Locale.ROOT, "%3.0f %%  ", Math.floor(100 * share));
        if (bar) {
            int full = (int) (share * CELLS);
            String cells = share < 0 ? "" : "[" + "#".repeat(full) + ".".repeat(CELLS - full) + "] ";
            // On a narrow terminal, the numbers take precedence over the bar.
            boolean room = cells.length() + percent.length() + what.length() <= messages.width();
            messages.status((room ? cells : "") + percent + what);
        } else {
            messages.say(percent + what);
        }
    }

    /** {@code 0:05}, {@code 12:34}, {@code 1:02:03}. */
    public static String clockTime(double seconds) {
        long whole = Math.round(seconds);
        return whole < 3600
                ? String.format(Locale.ROOT, "%d:%02d", whole / 60, whole % 60)
                : String.format(Locale.ROOT, "%d:%02d:%02d", whole / 3600, whole / 60 % 60, whole % 60);
    }

    @Override
    public void close() {
        if (bar) {
            messages.status("");
        }
    }
}

package org.parasift.classify.internal.parts.network;

/**
 * The units that the network reads together. An ordinary text is one window. A longer one has several that overlap, so
 * the network never meets more units than it was trained on.
 *
 * @param start the first unit that is read
 * @param end the unit after the last
 * @param scoredStart the first unit that takes its score from this window
 * @param scoredEnd the unit after the last of those
 */
public record Window(int start, int end, int scoredStart, int scoredEnd) {
    /** The most units in a window. */
    public static final int MAX_UNITS = 384;

    /** The units on each side that serve only as context. */
    private static final int MARGIN = 48;

    private static final int SCORED = MAX_UNITS - 2 * MARGIN;

    /** Returns the window that scores a unit in a text of {@code units} units. */
    public static Window of(int unit, int units) {
        if (units <= MAX_UNITS) {
            return new Window(0, units, 0, units);
        }
        int scoredStart = unit - unit % SCORED;
        int start = Math.max(0, Math.min(scoredStart - MARGIN, units - MAX_UNITS));
        return new Window(start, start + MAX_UNITS, scoredStart, Math.min(units, scoredStart + SCORED));
    }

    public boolean scores(int unit) {
        return unit >= scoredStart && unit < scoredEnd;
    }

    public int size() {
        return end - start;
    }
}

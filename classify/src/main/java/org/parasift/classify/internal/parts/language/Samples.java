package org.parasift.classify.internal.parts.language;

/**
 * Selects evenly spaced samples of about a sentence each, so that the work per text is bounded. The samples of a short
 * text cover all of it. Reusable.
 */
@SuppressWarnings("missing-explicit-ctor") // exported only for Parasift's other jars
public final class Samples {
    /** The most samples of one text. */
    static final int MAX_COUNT = 12;

    /** Samples may be read in this many interleaved rounds, each of which spans the text. */
    static final int ROUNDS = 3;

    /** The approximate length of a sample. */
    static final int LENGTH = 128;

    /** A sample's boundaries move by at most this much to fall between words. */
    static final int MAX_SHIFT = 16;

    private final int[] starts = new int[MAX_COUNT];
    private final int[] ends = new int[MAX_COUNT];
    private int count;

    /** Replaces the samples with those of a text. */
    public void select(char[] text, int from, int to) {
        long length = (long) to - from;
        count = Math.clamp((length + LENGTH / 2) / LENGTH, 1, MAX_COUNT);
        for (int i = 0; i < count; i++) {
            int start = from + (int) (length * i / count);
            int next = from + (int) (length * (i + 1) / count);
            starts[i] = i == 0 ? from : wordBoundary(text, start, to);
            ends[i] = wordBoundary(text, count < MAX_COUNT ? next : Math.min(next, start + LENGTH), to);
        }
    }

    private static int wordBoundary(char[] text, int position, int to) {
        int limit = position + Math.min(MAX_SHIFT, to - position);
        int boundary = position;
        while (boundary < limit && text[boundary] > ' ') {
            boundary++;
        }
        return boundary;
    }

    /** Returns the number of samples, at least 1. */
    public int count() {
        return count;
    }

    /** Returns the start of a sample. */
    public int start(int sample) {
        return starts[sample];
    }

    /** Returns the end of a sample, exclusive. */
    public int end(int sample) {
        return ends[sample];
    }
}

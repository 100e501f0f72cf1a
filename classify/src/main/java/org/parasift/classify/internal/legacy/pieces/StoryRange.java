package org.parasift.classify.internal.legacy.pieces;

/**
 * The run of units in which story text outweighs boilerplate the most. It is the best guess at where the story is.
 *
 * @param end exclusive
 */
record StoryRange(int start, int end) {
    /** Finds the range with Kadane's algorithm, given the sums of all characters and of story characters before each unit. */
    static StoryRange of(double[] lengths, double[] story) {
        StoryRange best = new StoryRange(0, 0);
        double greatest = 0;
        int start = 0;
        for (int end = 1; end < lengths.length; end++) {
            double balance = 2 * (story[end] - story[start]) - (lengths[end] - lengths[start]);
            if (balance <= 0) {
                start = end;
            } else if (balance > greatest) {
                greatest = balance;
                best = new StoryRange(start, end);
            }
        }
        return best;
    }
}

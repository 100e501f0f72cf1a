package org.parasift.train.internal.tuning;

import java.util.List;
import java.util.Locale;
import org.parasift.train.eval.Decisions;
import org.parasift.train.eval.Prediction;

/**
 * Counts the story paragraphs that a starting model and a new one drop from the same rows.
 *
 * @param story the number of story paragraphs
 */
public record StoryLoss(long story, long lostBefore, long lostAfter) {
    private static final String SPAM = "spam";

    /** An increase is clear from this number of paragraphs, and this fraction of the story. */
    private static final int CLEAR_COUNT = 3;

    private static final double CLEAR_FRACTION = 0.005;

    public static StoryLoss of(Decisions before, Decisions after) {
        return new StoryLoss(
                before.rest(), before.dropped() - before.droppedSpam(), after.dropped() - after.droppedSpam());
    }

    /** Counts predictions whose labels are decisions. */
    public static StoryLoss of(List<Prediction> before, List<Prediction> after) {
        long story = before.stream().filter(StoryLoss::isStory).count();
        return new StoryLoss(story, lost(before), lost(after));
    }

    private static boolean isStory(Prediction row) {
        return !row.example().label().equals(SPAM);
    }

    private static long lost(List<Prediction> rows) {
        return rows.stream().filter(row -> isStory(row) && row.isWrong()).count();
    }

    /** Returns the on-topic recall of the starting model. */
    public double keptBefore() {
        return 1 - (double) lostBefore / Math.max(1, story);
    }

    /** Returns the on-topic recall of the new model. */
    public double keptAfter() {
        return 1 - (double) lostAfter / Math.max(1, story);
    }

    /** Returns whether the new model loses clearly more. */
    public boolean isClear() {
        return lostAfter - lostBefore >= Math.max(CLEAR_COUNT, CLEAR_FRACTION * story);
    }

    /** Describes the counts, as in {@code drops 12 of 300 story paragraphs instead of 2}. */
    public String describe() {
        return String.format(
                Locale.ROOT, "drops %,d of %,d story paragraphs instead of %,d", lostAfter, story, lostBefore);
    }
}

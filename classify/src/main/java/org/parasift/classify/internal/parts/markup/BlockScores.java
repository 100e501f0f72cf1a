package org.parasift.classify.internal.parts.markup;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.parasift.classify.Reason;
import org.parasift.classify.internal.math.tree.Contributions;
import org.parasift.classify.internal.parts.markup.StoryParts.Part;
import org.parasift.classify.internal.parts.settings.FixedRule;

/** The log-odds of spam for each block of a page: the markup model's score, adjusted by the rules for story parts. */
public final class BlockScores {
    /** The least margin of a block that a rule decides: a probability of 0.95. */
    private static final double RULE = 3;

    /** The score of a rescued block, which is kept for review under the default thresholds. */
    private static final double DOUBT = -0.25;

    /** A page is rescued if the model keeps no block of this length but the headline. */
    private static final int SENTENCE = 60;

    private final BlockModel model;
    private final PageTree tree;
    private final BlockRows rows;
    private final double[] first;
    private final double[] learned;
    private final Part[] parts;
    private final boolean[] rescued;

    public BlockScores(BlockModel model, PageTree page) {
        this.model = model;
        this.tree = page;
        BlockRows own = model.rows(page);
        this.first = own.score(model.first());
        this.rows = model.secondStage(own, first);
        this.learned = first.clone();
        int[] open = IntStream.range(0, first.length).filter(this::isOpen).toArray();
        rows.score(model.second(), open, learned);
        this.rescued = new boolean[learned.length];
        boolean[] story = new boolean[learned.length];
        for (int i = 0; i < story.length; i++) {
            story[i] = learned[i] < 0;
        }
        this.parts = rows.parts(uses(FixedRule.ONLY_PROSE) ? rescue(story) : story);
        for (int i = 0; i < parts.length; i++) {
            if (!applies(parts[i], story[i])) {
                parts[i] = Part.NONE;
            }
        }
    }

    /** Returns the page that was scored. */
    public PageTree tree() {
        return tree;
    }

    /** Returns whether the model applies the rule for a part to a block that it does or does not score as story. */
    private boolean applies(Part part, boolean isStory) {
        if (!part.isStory() && !part.isSpam()) {
            return true;
        }
        // Models up to release 0.3.0, which are not pooled, keep their own score for the other comments.
        if (part == Part.COMMENT && !isStory && !model.isPooled()) {
            return false;
        }
        return uses(FixedRule.valueOf(part.name()));
    }

    private boolean uses(FixedRule rule) {
        return !model.omittedRules().contains(rule);
    }

    /** Returns whether any block is running text, without which a story cannot be located. */
    public boolean hasProse() {
        return IntStream.range(0, learned.length).anyMatch(i -> rows.features().isRunningText(i, SENTENCE));
    }

    private boolean isOpen(int block) {
        return isRescored(first[block], rows.length(block));
    }

    /** Returns whether the second stage scores a block. Skipping the others, mostly menu items, saves time. */
    public static boolean isRescored(double firstScore, float length) {
        return PooledColumns.mayBeStory(firstScore) || length >= SENTENCE;
    }

    /** Keeps the most likely prose of a page that would otherwise lose all of it. */
    private boolean[] rescue(boolean[] story) {
        double best = Double.POSITIVE_INFINITY;
        for (int i = 0; i < story.length; i++) {
            best = rows.features().isRunningText(i, SENTENCE) ? Math.min(best, learned[i]) : best;
        }
        for (int i = 0; i < story.length && best >= 0; i++) {
            rescued[i] = rows.features().isRunningText(i, SENTENCE) && learned[i] <= best + 1;
            story[i] |= rescued[i];
        }
        return story;
    }

    /** Returns the final score of a block. */
    public double score(int block, boolean bodyOnly) {
        if (isLeftOut(block, bodyOnly) || parts[block].isSpam()) {
            return Math.max(learned[block], RULE);
        }
        return parts[block].isStory() ? Math.min(learned[block], -RULE) : rescued[block] ? DOUBT : learned[block];
    }

    boolean isLeftOut(int block, boolean bodyOnly) {
        return bodyOnly && !parts[block].isBody();
    }

    /** Returns whether the markup says nothing about a block, as in text that was merely wrapped in paragraph tags. */
    public boolean isUnmarked(int block) {
        return parts[block] == Part.NONE
                && uses(FixedRule.UNMARKED_BLOCK)
                && rows.features().isUnmarked(block);
    }

    /** Returns contributions that add up to the score. */
    public List<Reason> reasons(int block, boolean bodyOnly) {
        float[] row = rows.row(block);
        Contributions contributions = new Contributions(model.first(), row, 0);
        if (isOpen(block)) {
            Contributions behind = contributions;
            contributions = new Contributions(model.second(), row, 0);
            // The second stage's own columns start with the first-stage score, absolute and relative.
            contributions.spread(behind, 2, behind.sum());
        }
        List<Reason> reasons = contributions.reasons();
        double adjustment = score(block, bodyOnly) - learned[block];
        if (adjustment != 0) {
            String rule = isLeftOut(block, bodyOnly)
                    ? "body-only"
                    : parts[block].isStory() || parts[block].isSpam()
                            ? parts[block].name().toLowerCase(Locale.ROOT)
                            : "only-prose";
            reasons.add(new Reason("part:" + rule, 1, adjustment));
        }
        return reasons;
    }
}

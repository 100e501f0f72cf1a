package org.parasift.train.internal.markup;

import java.util.List;
import java.util.function.IntPredicate;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.model.TextScores;
import org.parasift.classify.internal.parts.markup.BlockRows;
import org.parasift.classify.internal.parts.markup.ParsedPage;
import org.parasift.classify.internal.parts.markup.StoryParts;
import org.parasift.classify.internal.parts.markup.WordingScore;

/** The feature rows of a page's blocks, for training a {@code MarkupModel}. Immutable and thread-safe. */
final class MarkupRows {
    private final BlockRows rows;

    private MarkupRows(BlockRows rows) {
        this.rows = rows;
    }

    /**
     * Extracts the first-stage features of a page.
     *
     * @param page the page
     * @return one row per paragraph
     */
    public static MarkupRows of(WebPage page) {
        return new MarkupRows(BlockRows.of(ParsedPage.of(page).tree(), true));
    }

    /**
     * Derives a synthetic page for data augmentation.
     *
     * @param keep selects the blocks that remain
     * @param annotated false to remove class names, ids and declared metadata
     * @return the first-stage rows of the remaining blocks
     */
    public MarkupRows variant(IntPredicate keep, boolean annotated) {
        return new MarkupRows(rows.variant(keep, annotated));
    }

    /**
     * Adds the columns that describe each block's surroundings by their first-stage scores, followed by its wording score and
     * by scores pooled over blocks with similar markup.
     *
     * @param firstStage trees over the first-stage columns that give the log-odds of spam
     * @param wording the wording score; see {@code MarkupModel.of}
     * @return the second-stage rows
     */
    public MarkupRows secondStage(Trees firstStage, TextScores wording) {
        return new MarkupRows(rows.secondStage(score(firstStage), new WordingScore(wording.weights())));
    }

    /** {@return the column names} */
    public List<String> columns() {
        return rows.columns();
    }

    /** {@return the number of blocks} */
    public int size() {
        return rows.size();
    }

    /**
     * Computes one row.
     *
     * @param block the zero-based block index
     * @return the values in the order of {@link #columns()}
     */
    public float[] row(int block) {
        return rows.row(block);
    }

    /**
     * Measures a block.
     *
     * @param block the zero-based block index
     * @return its length in characters, weighted so that it is comparable between scripts
     */
    public float length(int block) {
        return rows.length(block);
    }

    /**
     * Finds the headline, standfirst and captions, which rules decide instead of the trees.
     *
     * @param story whether each block is in the body of the story
     * @return whether each block is one of these parts
     */
    public boolean[] extras(boolean[] story) {
        StoryParts.Part[] parts = rows.parts(story);
        boolean[] extras = new boolean[parts.length];
        for (int i = 0; i < parts.length; i++) {
            extras[i] = parts[i].isStory() && !parts[i].isBody();
        }
        return extras;
    }

    /**
     * Scores every block.
     *
     * @param trees trees over the first columns of these rows
     * @return one score per block
     */
    public double[] score(Trees trees) {
        return rows.score(trees.ensemble());
    }
}

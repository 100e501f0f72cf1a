package org.parasift.classify;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.parasift.classify.internal.markup.BlockFeatures;
import org.parasift.classify.internal.markup.BlockRoles;
import org.parasift.classify.internal.markup.PageTree;
import org.parasift.classify.internal.markup.StoryParts;
import org.parasift.classify.internal.markup.TextPage;
import org.parasift.classify.internal.text.Layout;
import org.parasift.classify.internal.tree.BitSlicedTrees;
import org.parasift.text.Article;

/** The feature rows of a page's blocks, for training a {@link MarkupModel}. Immutable and thread-safe. */
public final class MarkupRows {
    private final PageTree tree;
    private final BlockFeatures features;
    /** The first-stage columns, then those of the second stage if it has been added. */
    private final List<BlockFeatures.Columns> stages;

    private final int width;

    private MarkupRows(PageTree tree, BlockFeatures features, List<BlockFeatures.Columns> stages) {
        this.tree = tree;
        this.features = features;
        this.stages = stages;
        this.width = stages.stream().mapToInt(BlockFeatures.Columns::size).sum();
    }

    /**
     * Extracts the first-stage features of a page.
     *
     * @param page the page
     * @return one row per paragraph
     */
    public static MarkupRows of(WebPage page) {
        return of(page.tree(), true);
    }

    /**
     * Extracts the first-stage features of plain text or Markdown, for {@link Model#withOtherLanguages}.
     *
     * @param article the text
     * @return one row per paragraph, after wrapped lines are joined
     */
    public static MarkupRows ofText(Article article) {
        return of(TextPage.of(article, new Layout(article)), true);
    }

    /**
     * Maps the lines of a text to the rows of {@link #ofText}.
     *
     * @param article the text
     * @return the row of each line
     */
    public static int[] rowsOfLines(Article article) {
        Layout layout = new Layout(article);
        return IntStream.range(0, layout.lines()).map(layout::paragraphOf).toArray();
    }

    /** Extracts the features; {@code withRoles} is false for models of format version 3. */
    static MarkupRows of(PageTree tree, boolean withRoles) {
        BlockFeatures features = new BlockFeatures(tree, withRoles);
        new BlockRoles(features).addFirst();
        return new MarkupRows(tree, features, List.of(features.first()));
    }

    /**
     * Derives a synthetic page for data augmentation.
     *
     * @param keep selects the blocks that remain
     * @param annotated false to remove class names, ids and declared metadata
     * @return the first-stage rows of the remaining blocks
     */
    public MarkupRows variant(IntPredicate keep, boolean annotated) {
        List<PageTree.Block> blocks = IntStream.range(0, size())
                .filter(keep)
                .mapToObj(tree.blocks()::get)
                .toList();
        if (annotated) {
            return of(new PageTree(tree.elements(), blocks, tree.titles(), tree.description(), tree.body()), true);
        }
        List<PageTree.Element> bare = tree.elements().stream()
                .map(element -> new PageTree.Element(element.parent(), element.tag(), "", element.block()))
                .toList();
        return of(new PageTree(bare, blocks, List.of(), "", ""), true);
    }

    /**
     * Adds the columns that describe each block's surroundings by their first-stage scores.
     *
     * @param firstStage trees over the first-stage columns that give the log-odds of spam
     * @return the second-stage rows
     */
    public MarkupRows secondStage(Trees firstStage) {
        return secondStage(score(firstStage));
    }

    MarkupRows secondStage(double[] firstScores) {
        double[] story = new double[firstScores.length];
        Arrays.setAll(story, i -> Link.logistic(-firstScores[i]));
        return new MarkupRows(tree, features, List.of(features.first(), new BlockRoles(features).second(story)));
    }

    /** {@return the column names} */
    public List<String> columns() {
        List<String> names = new ArrayList<>();
        stages.forEach(stage -> names.addAll(stage.names()));
        return names;
    }

    /** {@return the number of blocks} */
    public int size() {
        return features.count();
    }

    /**
     * Computes one row.
     *
     * @param block the zero-based block index
     * @return the values in the order of {@link #columns()}
     */
    public float[] row(int block) {
        float[][] rows = new float[1][width];
        fill(new int[] {block}, rows);
        return rows[0];
    }

    /**
     * Measures a block.
     *
     * @param block the zero-based block index
     * @return its length in characters, weighted so that it is comparable between scripts
     */
    public float length(int block) {
        return features.size(block);
    }

    /**
     * Finds the headline, standfirst and captions, which rules decide instead of the trees.
     *
     * @param story whether each block is in the body of the story
     * @return whether each block is one of these parts
     */
    public boolean[] extras(boolean[] story) {
        StoryParts.Part[] parts = parts(story);
        boolean[] extras = new boolean[parts.length];
        for (int i = 0; i < parts.length; i++) {
            extras[i] = parts[i].isStory() && !parts[i].isBody();
        }
        return extras;
    }

    StoryParts.Part[] parts(boolean[] story) {
        return StoryParts.of(features, story);
    }

    BlockFeatures features() {
        return features;
    }

    /**
     * Scores every block.
     *
     * @param trees trees over the first columns of these rows
     * @return one score per block
     */
    public double[] score(Trees trees) {
        double[] scores = new double[size()];
        score(trees, IntStream.range(0, size()).toArray(), scores);
        return scores;
    }

    /** Overwrites the scores of the given blocks. */
    void score(Trees trees, int[] blocks, double[] scores) {
        float[][] rows = new float[Math.min(blocks.length, BitSlicedTrees.ROWS)][width];
        Trees.Scratch scratch = new Trees.Scratch(width, 1);
        for (int from = 0; from < blocks.length; from += rows.length) {
            int[] batch = Arrays.copyOfRange(blocks, from, Math.min(blocks.length, from + rows.length));
            fill(batch, rows);
            trees.score(rows, batch.length, scratch);
            for (int r = 0; r < batch.length; r++) {
                scores[batch[r]] = scratch.scores[r];
            }
        }
    }

    private void fill(int[] blocks, float[][] rows) {
        int offset = 0;
        for (BlockFeatures.Columns stage : stages) {
            stage.fill(blocks, rows, offset);
            offset += stage.size();
        }
    }
}

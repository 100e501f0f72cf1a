package org.parasift.classify.internal.parts.markup;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.parasift.classify.internal.math.tree.BitSlicedTrees;
import org.parasift.classify.internal.math.tree.Ensemble;
import org.parasift.classify.internal.math.weights.Logistic;

/** The feature rows of the blocks of a page. Immutable and thread-safe. */
public final class BlockRows {
    private final PageTree tree;
    private final BlockFeatures features;
    /** The first-stage columns, then those of the second stage if it has been added. */
    private final List<BlockFeatures.Columns> stages;

    private final int width;

    private BlockRows(PageTree tree, BlockFeatures features, List<BlockFeatures.Columns> stages) {
        this.tree = tree;
        this.features = features;
        this.stages = stages;
        this.width = stages.stream().mapToInt(BlockFeatures.Columns::size).sum();
    }

    /** Extracts the features; {@code withRoles} is false for models of format version 3. */
    public static BlockRows of(PageTree tree, boolean withRoles) {
        BlockFeatures features = new BlockFeatures(tree, withRoles);
        new BlockRoles(features).addFirst();
        return new BlockRows(tree, features, List.of(features.first()));
    }

    /** Extracts the features of plain text, including {@link LineColumns}. */
    public static BlockRows of(PageTree text, WordingScore wording) {
        BlockFeatures features = of(TextPage.withFullStops(text), true).features;
        LineColumns.addTo(features, wording);
        return new BlockRows(text, features, List.of(features.first()));
    }

    /** Returns the rows of the selected blocks, without class names, ids and metadata unless {@code annotated}. */
    public BlockRows variant(IntPredicate keep, boolean annotated) {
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

    /** Adds the columns that describe the surroundings of each block by their first-stage scores. */
    public BlockRows secondStage(double[] firstScores) {
        return new BlockRows(tree, features, List.of(features.first(), secondColumns(firstScores)));
    }

    /** Adds the second-stage columns of a web page, including {@link PooledColumns}. */
    public BlockRows secondStage(double[] firstScores, WordingScore wording) {
        BlockFeatures.Columns second = secondColumns(firstScores);
        PooledColumns.addTo(second, features, firstScores, wording);
        return new BlockRows(tree, features, List.of(features.first(), second));
    }

    private BlockFeatures.Columns secondColumns(double[] firstScores) {
        double[] story = new double[firstScores.length];
        Arrays.setAll(story, i -> Logistic.of(-firstScores[i]));
        return new BlockRoles(features).second(story);
    }

    /** Returns the column names. */
    public List<String> columns() {
        List<String> names = new ArrayList<>();
        stages.forEach(stage -> names.addAll(stage.names()));
        return names;
    }

    /** Returns the number of blocks. */
    public int size() {
        return features.count();
    }

    /** Returns a block's values in the order of {@link #columns()}. */
    public float[] row(int block) {
        float[][] rows = new float[1][width];
        fill(new int[] {block}, rows);
        return rows[0];
    }

    /** Returns a block's length, weighted so that it is comparable between scripts. */
    public float length(int block) {
        return features.size(block);
    }

    public StoryParts.Part[] parts(boolean[] story) {
        return StoryParts.of(features, story);
    }

    BlockFeatures features() {
        return features;
    }

    /** Returns one score per block. */
    public double[] score(Ensemble trees) {
        double[] scores = new double[size()];
        score(trees, IntStream.range(0, size()).toArray(), scores);
        return scores;
    }

    /** Overwrites the scores of the given blocks. */
    public void score(Ensemble trees, int[] blocks, double[] scores) {
        float[][] rows = new float[Math.min(blocks.length, BitSlicedTrees.ROWS)][width];
        Ensemble.Scratch scratch = new Ensemble.Scratch(width, 1);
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

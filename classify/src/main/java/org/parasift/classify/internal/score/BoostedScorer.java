package org.parasift.classify.internal.score;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Reason;
import org.parasift.classify.internal.math.tree.BitSlicedTrees;
import org.parasift.classify.internal.math.tree.Contributions;
import org.parasift.classify.internal.math.tree.Ensemble;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.features.internal.family.VectorColumns;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.recipe.TextTerms;
import org.parasift.features.internal.text.Buffers;

/** Scores paragraphs with boosted trees over the dense features of a recipe. */
public record BoostedScorer(Ensemble trees) implements Scorer {
    @Override
    public int outputs() {
        return trees.outputs();
    }

    @Override
    public boolean acceptsCorrection(Link link) {
        return outputs() == 1;
    }

    @Override
    public void requireColumns(List<String> recipe) {
        List<String> own = trees.columns();
        int first = 0;
        while (first < own.size() && first < recipe.size() && own.get(first).equals(recipe.get(first))) {
            first++;
        }
        if (first < Math.max(own.size(), recipe.size())) {
            throw new IllegalArgumentException("column " + (first + 1) + " is " + named(own, first)
                    + " for the trees, but here the recipe gives " + named(recipe, first)
                    + " (if an earlier version made the model, train, adapt or tune it again)");
        }
    }

    private static String named(List<String> columns, int i) {
        return i < columns.size() ? "'" + columns.get(i) + "'" : "missing";
    }

    @Override
    public Worker worker(Extractor extractor, PreparedText text) {
        return new BatchWorker(trees, extractor, text.page());
    }

    /** Scores all paragraphs of a text at the first request, because trees are faster in batches. */
    private static final class BatchWorker implements Worker {
        private final Ensemble trees;
        private final Extractor extractor;
        private final AnalyzedPage page;
        private final Ensemble.Scratch scratch;
        private final float[][] batch = new float[BitSlicedTrees.ROWS][];
        private double[] scores = {};
        private boolean isScored;

        BatchWorker(Ensemble trees, Extractor extractor, AnalyzedPage page) {
            this.trees = trees;
            this.extractor = extractor;
            this.page = page;
            this.scratch = new Ensemble.Scratch(trees.columns().size(), trees.outputs());
        }

        @Override
        public void reset(@Nullable Layout layout) {
            isScored = false;
        }

        @Override
        public void score(int paragraph, double[] into) {
            if (!isScored) {
                scoreAll();
                isScored = true;
            }
            System.arraycopy(scores, paragraph * trees.outputs(), into, 0, trees.outputs());
        }

        private void scoreAll() {
            int paragraphs = page.paragraphs();
            int outputs = trees.outputs();
            scores = Buffers.fit(scores, paragraphs * outputs);
            for (int start = 0; start < paragraphs; start += batch.length) {
                int count = Math.min(batch.length, paragraphs - start);
                for (int i = 0; i < count; i++) {
                    if (batch[i] == null) {
                        batch[i] = new float[trees.columns().size()];
                    }
                    extractor.fill(page, start + i, batch[i]);
                }
                trees.score(batch, count, scratch);
                System.arraycopy(scratch.scores, 0, scores, start * outputs, count * outputs);
            }
        }

        @Override
        public List<Reason> reasons(int paragraph, int output) {
            float[] row = new float[trees.columns().size()];
            extractor.fill(page, paragraph, row);
            return withOneVectorTerm(new Contributions(trees, row, output).reasons());
        }

        /** A dimension means nothing to a reader. Contributions are in fixed point, so their order does not matter. */
        private static List<Reason> withOneVectorTerm(List<Reason> reasons) {
            Predicate<Reason> isDimension = reason -> reason.feature().startsWith(VectorColumns.PREFIX);
            double sum = reasons.stream()
                    .filter(isDimension)
                    .mapToDouble(Reason::contribution)
                    .sum();
            if (reasons.removeIf(isDimension)) {
                reasons.add(new Reason(TextTerms.WHOLE_VECTOR, 1, sum));
            }
            return reasons;
        }
    }
}

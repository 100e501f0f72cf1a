package org.parasift.bench.model;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.parasift.bench.report.Label;
import org.parasift.bench.text.Counters;
import org.parasift.bench.text.NewsText;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Trees;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.Page;
import org.parasift.text.Article;

/**
 * How much faster is scoring rows in batches? Scores the features of news paragraphs with random trees in three ways: a
 * whole article at once, complete trees without branches, and node by node.
 */
@State(Scope.Thread)
@Label(value = "How fast are trees scored in batches?", items = "rows")
public class TreesBench {
    private static final int ARTICLES = 500;
    private static final int TREES = 120;
    private static final int DEPTH = 5;

    /** No tree reads this column, so a missing value in it changes only how a row is scored. */
    private static final int UNUSED_COLUMN = 0;

    private final Trees trees;
    private final List<float[]> rows = new ArrayList<>();
    private final List<float[][]> pages = new ArrayList<>();
    private final List<float[]> withMissing = new ArrayList<>();

    public TreesBench() {
        Model model = ParagraphClassifier.builtIn().model();
        FeatureExtractor extractor = model.recipe().compile(model.knowledge());
        Page page = new Page();
        List<Article> articles = NewsText.articles();
        for (Article article : articles.subList(0, Math.min(ARTICLES, articles.size()))) {
            page.open(article, extractor.tokenizer());
            float[][] all = new float[page.paragraphs()][];
            for (int p = 0; p < page.paragraphs(); p++) {
                float[] row = new float[extractor.columns().size()];
                extractor.fill(page, p, row);
                rows.add(row);
                all[p] = row;
                float[] less = row.clone();
                less[UNUSED_COLUMN] = Float.NaN;
                withMissing.add(less);
            }
            pages.add(all);
        }
        Trees.Builder builder = Trees.builder(extractor.columns(), new double[] {0});
        SplittableRandom random = new SplittableRandom(1);
        for (int tree = 0; tree < TREES; tree++) {
            builder.tree(0, randomTree(DEPTH, random));
        }
        trees = builder.build();
    }

    /** Splits at values that occur, so that rows take many different paths. */
    private Trees.Node randomTree(int depth, SplittableRandom random) {
        if (depth == 0) {
            return new Trees.Node.Leaf((float) random.nextDouble(-1, 1), 1);
        }
        float[] row = rows.get(random.nextInt(rows.size()));
        int column = random.nextInt(UNUSED_COLUMN + 1, row.length);
        return new Trees.Node.Split(
                column, row[column], true, randomTree(depth - 1, random), randomTree(depth - 1, random));
    }

    /** Scores all rows of an article at once, as a model of trees does. */
    @Benchmark
    @Label(value = "Parasift, one batch per article", ours = true)
    public long parasift(Counters work) {
        double sum = 0;
        for (float[][] page : pages) {
            for (double score : trees.score(page)) {
                sum += score;
            }
            work.items += page.length;
        }
        return Math.round(sum * 1e6);
    }

    /** Scores complete trees row by row, as such a model does for a single text. */
    @Benchmark
    @Label("complete trees in parallel")
    public long completeTrees(Counters work) {
        return score(rows, work);
    }

    /** Walks the trees with a branch at each node. */
    @Benchmark
    @Label("node by node")
    public long nodeByNode(Counters work) {
        return score(withMissing, work);
    }

    /** Returns the first output's sum in millionths, for tests and to prevent dead-code elimination. */
    private long score(List<float[]> of, Counters work) {
        double sum = 0;
        for (float[] row : of) {
            sum += trees.score(row);
        }
        work.items += of.size();
        return Math.round(sum * 1e6);
    }
}

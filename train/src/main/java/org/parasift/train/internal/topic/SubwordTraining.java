package org.parasift.train.internal.topic;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.parasift.classify.internal.parts.topic.FoldedSubwords;
import org.parasift.features.internal.learned.Lexicon;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.topic.ArticleSubwords;
import org.parasift.features.internal.vectors.Subwords;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.train.internal.settings.Settings;

/**
 * Fits logistic regression on the pretrained vectors of an article's subwords, and folds it into {@link FoldedSubwords}. The
 * columns are the dimensions of the vectors, followed by the {@link Concepts}.
 *
 * <p>With large data, each subword of the articles outside the main language also has its own column, which corrects
 * poorly chosen concepts. The other subwords have none, so that what the main language teaches is shared by all.
 */
public final class SubwordTraining {
    private final VectorTable table;
    private final Settings settings;
    private final Concepts concepts;
    private final float denseScale;
    private final float ownScale;
    private final double cost;
    private final int dimensions;
    private final float[] conceptScales;
    private final float[] lengths;

    private final ArticleSubwords subwords = new ArticleSubwords();

    /**
     * Prepares the columns of a table.
     *
     * @param denseScale scales the dimensions of the vectors
     * @param ownScale scales the own columns of subwords, or 0 for none
     */
    public SubwordTraining(VectorTable table, float denseScale, float ownScale, double cost, Settings settings) {
        this.table = table;
        this.settings = settings;
        this.concepts = Concepts.of(table, settings);
        this.denseScale = denseScale;
        this.ownScale = ownScale;
        this.cost = cost;
        this.dimensions = table.dimensions();
        this.conceptScales = new float[table.size()];
        this.lengths = new float[table.size()];
        double lengthPower = settings.number("topic.subwords.length-exponent");
        float[] vector = new float[dimensions];
        for (int row = 0; row < table.size(); row++) {
            double length = Math.sqrt(Lexicon.dot(read(row, vector), vector));
            conceptScales[row] = (float) StrictMath.pow(length, lengthPower);
            double squares = length * length * denseScale * denseScale;
            for (int rank = 0; rank < concepts.perRow(); rank++) {
                double value = conceptScales[row] * concepts.weight(row, rank);
                squares += value * value;
            }
            lengths[row] = (float) Math.sqrt(squares);
        }
    }

    /** Relies on the vectors, which generalize further from each article. */
    static SubwordTraining forSmallData(VectorTable table, Settings settings) {
        return new SubwordTraining(table, table.isBuiltIn() ? 0.5f : 1, 0, 10, settings);
    }

    /** The fitted weights, and the regression behind them for cross-validation. */
    public record Fit(RowWeights weights, TopicRegression regression) {}

    public Fit fit(List<TopicArticle> articles) {
        float[] sums = new float[dimensions + concepts.size()];
        int[] ownRows = ownScale > 0 ? foreignRows(articles) : new int[0];
        TopicRegression regression = new TopicRegression(
                articles,
                sums.length + ownRows.length,
                (page, title) -> row(count(page, title), ownRows, sums),
                cost,
                settings);
        return new Fit(fold(regression.fit(), ownRows), regression);
    }

    /** Returns the sorted rows of the table that occur in articles outside the main language. */
    private int[] foreignRows(List<TopicArticle> articles) {
        BitSet rows = new BitSet();
        AnalyzedPage page = new AnalyzedPage();
        for (TopicArticle article : articles) {
            if (!article.language().isEmpty()) {
                FeatureBuffer counts = count(TopicRegression.open(article.text(), page), article.title());
                IntStream.range(0, counts.size()).forEach(i -> rows.set((int) counts.key(i)));
            }
        }
        return rows.stream().toArray();
    }

    private FeatureBuffer count(AnalyzedPage page, String title) {
        return subwords.count(page, title, paragraph -> true, table.subwords());
    }

    private TopicRegression.Row row(FeatureBuffer counts, int[] ownRows, float[] sums) {
        Arrays.fill(sums, 0);
        double squares = 0;
        for (int i = 0; i < counts.size(); i++) {
            int row = (int) counts.key(i);
            float value = (float) Math.sqrt(counts.value(i));
            table.add(row, denseScale * value, sums, 0);
            for (int rank = 0; rank < concepts.perRow(); rank++) {
                sums[dimensions + concepts.concept(row, rank)] +=
                        value * conceptScales[row] * concepts.weight(row, rank);
            }
            squares += (double) counts.value(i) * lengths[row] * lengths[row];
        }
        int[] shared = IntStream.range(0, sums.length)
                .filter(column -> sums[column] != 0)
                .toArray();
        int[] columns = Arrays.copyOf(shared, shared.length + counts.size());
        float[] values = new float[columns.length];
        double norm = Subwords.norm(squares);
        int size = 0;
        for (int column : shared) {
            values[size++] = (float) (sums[column] / norm);
        }
        for (int i = 0; i < counts.size(); i++) {
            int row = (int) counts.key(i);
            int own = Arrays.binarySearch(ownRows, row);
            if (own >= 0) {
                columns[size] = sums.length + own;
                values[size++] = (float) (Math.sqrt(counts.value(i)) * ownScale * lengths[row] / norm);
            }
        }
        return new TopicRegression.Row(Arrays.copyOf(columns, size), Arrays.copyOf(values, size));
    }

    private RowWeights fold(double[] fitted, int[] ownRows) {
        float[] direction = new float[dimensions];
        for (int d = 0; d < dimensions; d++) {
            direction[d] = (float) (denseScale * fitted[d]);
        }
        float[] vector = new float[dimensions];
        float[] weights = new float[table.size()];
        for (int row = 0; row < weights.length; row++) {
            double weight = Lexicon.dot(read(row, vector), direction);
            for (int rank = 0; rank < concepts.perRow(); rank++) {
                weight += fitted[dimensions + concepts.concept(row, rank)]
                        * conceptScales[row]
                        * concepts.weight(row, rank);
            }
            weights[row] = (float) weight;
        }
        for (int own = 0; own < ownRows.length; own++) {
            int row = ownRows[own];
            weights[row] += (float) (fitted[dimensions + concepts.size() + own] * ownScale * lengths[row]);
        }
        return new RowWeights(table, lengths, weights);
    }

    private float[] read(int row, float[] vector) {
        Arrays.fill(vector, 0);
        table.add(row, 1, vector, 0);
        return vector;
    }
}

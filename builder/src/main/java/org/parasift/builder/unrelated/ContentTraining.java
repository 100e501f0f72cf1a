package org.parasift.builder.unrelated;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.parasift.builder.unrelated.Text.Kind;
import org.parasift.builder.unrelated.Text.Line;
import org.parasift.builder.unrelated.Text.Subject;
import org.parasift.classify.internal.parts.unrelated.Content;
import org.parasift.classify.internal.parts.unrelated.ContentWeights;
import org.parasift.classify.internal.parts.unrelated.ParagraphWords;
import org.parasift.features.internal.network.Cosines;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.token.Tokenizer;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.fit.TwoClassRegression;
import org.parasift.train.internal.settings.Settings;

/**
 * Fits {@link ContentWeights}. A paragraph's features are its subwords and the sum of their pretrained vectors. Both are
 * linear in the subwords, so they fold into one weight each, also for subwords that training never saw.
 */
final class ContentTraining {
    private final VectorTable table = VectorTable.builtIn();
    private final SubwordVectors vocabulary;
    private final Settings settings;
    private final List<Row> rows = new ArrayList<>();

    // The columns are the dimensions of the vectors, the intercept, and then the subwords.
    private final int intercept = table.dimensions();
    private final int firstSubword = intercept + 1;

    // By subword: its row in the table, the factor of that vector, and the value of its own feature.
    private final int[] tableRows;
    private final float[] vectorScales;
    private final float[] ownValues;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Row(Text text, Kind kind, int[] columns, float[] values) {}

    ContentTraining(List<Text> texts, SubwordVectors vocabulary, Settings settings) {
        this.vocabulary = vocabulary;
        this.settings = settings;
        this.tableRows = new int[vocabulary.weights().size()];
        this.vectorScales = new float[tableRows.length];
        this.ownValues = new float[tableRows.length];
        describeSubwords();
        encode(texts);
    }

    private void describeSubwords() {
        double scale = settings.number("unrelated.content.subword-scale");
        double exponent = settings.number("unrelated.content.length-exponent");
        // Of two subwords whose shortened keys collide, the vocabulary has the earlier one.
        for (int row = table.size() - 1; row >= 0; row--) {
            int subword = vocabulary.weights().table().row(table.key(row));
            float length = vocabulary.weights().weight(subword);
            float[] vector = new float[table.dimensions()];
            table.add(row, 1, vector, 0);
            tableRows[subword] = row;
            vectorScales[subword] = (float) (length / Cosines.length(vector));
            ownValues[subword] = (float) (scale * StrictMath.pow(length, exponent));
        }
    }

    private void encode(List<Text> texts) {
        SplittableRandom random = new SplittableRandom(settings.seed());
        ParagraphWords words = new ParagraphWords(vocabulary);
        AnalyzedPage page = new AnalyzedPage();
        for (Text text : texts) {
            double sampled = settings.integer(
                    text.subject() == Subject.GEOPOLITICS
                            ? "unrelated.content.geopolitics-lines"
                            : "unrelated.content.other-lines");
            for (Line line : text.lines()) {
                if (text.isWritten()
                        || random.nextDouble() < sampled / text.lines().size()) {
                    page.open(line.text(), Tokenizer.standard());
                    words.read(page, 0, 0);
                    rows.add(row(text, line.kind(), words));
                }
            }
        }
    }

    private Row row(Text text, Kind kind, ParagraphWords words) {
        int[] columns = IntStream.range(0, firstSubword + words.size()).toArray();
        float[] values = new float[columns.length];
        values[intercept] = 1;
        for (int i = 0; i < words.size(); i++) {
            int subword = words.row(i);
            table.add(tableRows[subword], (float) (vectorScales[subword] / words.norm()), values, 0);
            columns[firstSubword + i] = firstSubword + subword;
            values[firstSubword + i] = (float) (ownValues[subword] / words.norm());
        }
        return new Row(text, kind, columns, values);
    }

    /** Fits the selected texts. */
    ContentWeights fit(Predicate<Text> selected) {
        float[] biases = new float[Content.COUNT];
        float[][] folded = new float[Content.COUNT][];
        for (Content content : Content.values()) {
            TwoClassRegression regression = new TwoClassRegression(firstSubword + tableRows.length);
            for (Row row : examples(content, selected)) {
                regression.add(row.columns, row.values, has(content, row.kind), weight(content, row));
            }
            double[] weights = regression.fit(settings.number("unrelated.content.cost"), settings.seed());
            biases[content.ordinal()] = (float) weights[intercept];
            folded[content.ordinal()] = fold(weights);
        }
        return ContentWeights.of(biases, folded);
    }

    /** Returns the selected rows that train a content's weights, and throws {@link InputException} if they lack a class. */
    private List<Row> examples(Content content, Predicate<Text> selected) {
        List<Row> examples = rows.stream()
                .filter(row -> selected.test(row.text) && trains(content, row))
                .toList();
        if (examples.stream().map(row -> has(content, row.kind)).distinct().count() < 2) {
            String name = content.name().toLowerCase(Locale.ROOT).replace('_', ' ');
            throw new InputException(
                    "unrelated.content",
                    0,
                    "too few training texts for '" + name + "'",
                    "examples with and without it in at least two cross-validation folds; "
                            + "builder/labels/README.md lists the files and kinds");
        }
        return examples;
    }

    /** A story on an unknown topic may be soft news, and notices cannot be told from advertisements. */
    private static boolean trains(Content content, Row row) {
        return switch (content) {
            case SOFT_NEWS -> has(content, row.kind) || (row.kind == Kind.STORY && row.text.subject() != Subject.ANY);
            case INSERTION -> has(content, row.kind) || (row.text.isWritten() && row.text.subject() != Subject.ANY);
            case ADVERTISEMENT -> row.kind != Kind.NOTICE;
            case NOTICE -> row.kind != Kind.ADVERTISEMENT;
        };
    }

    private static boolean has(Content content, Kind kind) {
        return switch (content) {
            case SOFT_NEWS, INSERTION -> kind == Kind.SOFT_NEWS || kind == Kind.ADVERTISEMENT;
            case ADVERTISEMENT -> kind == Kind.ADVERTISEMENT;
            case NOTICE -> kind == Kind.NOTICE;
        };
    }

    private double weight(Content content, Row row) {
        if (row.text.isWritten()) {
            return settings.number(
                    row.kind == Kind.DIGRESSION
                            ? "unrelated.content.digression-weight"
                            : "unrelated.content.written-weight");
        }
        return content == Content.INSERTION ? settings.number("unrelated.content.real-insertion-weight") : 1;
    }

    private float[] fold(double[] weights) {
        float[] folded = new float[tableRows.length];
        float[] vector = new float[table.dimensions()];
        for (int subword = 0; subword < folded.length; subword++) {
            Arrays.fill(vector, 0);
            table.add(tableRows[subword], vectorScales[subword], vector, 0);
            double sum = ownValues[subword] * weights[firstSubword + subword];
            for (int d = 0; d < vector.length; d++) {
                sum += vector[d] * weights[d];
            }
            folded[subword] = (float) sum;
        }
        return folded;
    }
}

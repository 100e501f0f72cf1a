package org.parasift.builder.unrelated;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.parasift.builder.unrelated.Text.Kind;
import org.parasift.builder.unrelated.Text.Line;
import org.parasift.builder.unrelated.Text.Subject;
import org.parasift.classify.internal.parts.unrelated.WordPairs;
import org.parasift.classify.internal.parts.unrelated.Wording;
import org.parasift.classify.internal.parts.unrelated.WordingWeights;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.token.Tokenizer;
import org.parasift.train.internal.fit.TwoClassRegression;
import org.parasift.train.internal.settings.Settings;

/**
 * Fits {@link WordingWeights}, on the spam that has its own wording, and a sample of the story. Soft news counts as story. Each feature is scaled by
 * its inverse document frequency, so that function words cannot make a short sentence a pitch. That folds into its weight.
 */
@SuppressWarnings("EnumOrdinal") // the order of the scores is that of the model file
final class PairTraining {
    /** The column after those of the word pairs. */
    private static final int INTERCEPT = WordPairs.ROWS;

    private final Settings settings;
    private final List<Row> rows = new ArrayList<>();

    /** The factor of each column. */
    private final float[] scales = new float[INTERCEPT + 1];

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Row(Text text, Kind kind, int[] columns, float[] values) {}

    PairTraining(List<Text> texts, Settings settings) {
        this.settings = settings;
        encode(texts);
        scaleByRarity();
    }

    private void encode(List<Text> texts) {
        SplittableRandom random = new SplittableRandom(settings.seed());
        WordPairs pairs = new WordPairs();
        AnalyzedPage page = new AnalyzedPage();
        for (Text text : texts) {
            double sampled = settings.integer(
                    text.subject() == Subject.GEOPOLITICS
                            ? "unrelated.wording.geopolitics-lines"
                            : "unrelated.wording.other-lines");
            for (int i = 0; i < text.lines().size(); i++) {
                Line line = text.lines().get(i);
                boolean isAlwaysUsed = i == 0 || text.isWritten() || line.kind().isSpam();
                if (line.kind() != Kind.MISPLACED
                        && (isAlwaysUsed
                                || random.nextDouble() < sampled / text.lines().size())) {
                    page.open(line.text(), Tokenizer.standard());
                    pairs.read(page, 0, 0);
                    rows.add(row(text, line.kind(), pairs));
                }
            }
        }
    }

    private static Row row(Text text, Kind kind, WordPairs pairs) {
        int[] columns = new int[pairs.size() + 1];
        float[] values = new float[columns.length];
        Arrays.setAll(columns, i -> i < pairs.size() ? pairs.row(i) : INTERCEPT);
        Arrays.fill(values, (float) (1 / pairs.norm()));
        values[pairs.size()] = 1;
        return new Row(text, kind, columns, values);
    }

    private void scaleByRarity() {
        int[] counts = new int[scales.length];
        for (Row row : rows) {
            Arrays.stream(row.columns).forEach(column -> counts[column]++);
        }
        double typical = settings.number("unrelated.wording.typical-idf");
        for (int column = 0; column < INTERCEPT; column++) {
            scales[column] = (float) (StrictMath.log((rows.size() + 1.0) / (counts[column] + 1)) / typical);
        }
        scales[INTERCEPT] = 1;
        for (Row row : rows) {
            for (int i = 0; i < row.columns.length; i++) {
                row.values[i] *= scales[row.columns[i]];
            }
        }
    }

    /** Fits the selected texts. */
    WordingWeights fit(Predicate<Text> selected) {
        float[] biases = new float[Wording.COUNT];
        float[][] weights = new float[Wording.COUNT][WordPairs.ROWS];
        for (Wording wording : Wording.values()) {
            TwoClassRegression regression = new TwoClassRegression(INTERCEPT + 1);
            for (Row row : rows) {
                boolean isBoilerplate = row.kind == Kind.BOILERPLATE;
                if (selected.test(row.text) && (wording == Wording.BOILERPLATE || !isBoilerplate)) {
                    double weight = row.text.isWritten() ? settings.number("unrelated.wording.written-weight") : 1;
                    regression.add(row.columns, row.values, row.kind.isPitch() || isBoilerplate, weight);
                }
            }
            double[] fitted = regression.fit(settings.number("unrelated.wording.cost"), settings.seed());
            biases[wording.ordinal()] = (float) fitted[INTERCEPT];
            for (int row = 0; row < WordPairs.ROWS; row++) {
                weights[wording.ordinal()][row] = (float) (scales[row] * fitted[row]);
            }
        }
        return WordingWeights.of(biases, weights);
    }
}

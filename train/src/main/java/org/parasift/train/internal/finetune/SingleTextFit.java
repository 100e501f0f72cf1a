package org.parasift.train.internal.finetune;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.parts.singletext.SingleTextModel;
import org.parasift.train.corpus.Split;
import org.parasift.train.internal.finetune.SingleTexts.Row;
import org.parasift.train.internal.finetune.SingleTexts.Source;
import org.parasift.train.internal.fit.SparseRow;
import org.parasift.train.internal.solver.FeatureMatrix;
import org.parasift.train.internal.solver.LibLinearProblem;
import org.parasift.train.internal.solver.MarginScaling;
import org.parasift.train.internal.solver.SvmProblem;
import org.parasift.train.internal.solver.SvmSolver;

/**
 * Fits the regression for texts without an article, on all rows and without each fold, in one run of the linear SVM that also
 * trains models from scratch. It reads the model's scores, and the text's shape, words and vectors. Immutable and thread-safe.
 *
 * <p>Three things keep a small table from undoing what the model knows:
 *
 * <ul>
 *   <li>The margins start from the model's own score. Less of it is kept as the rows increase, because a table often follows
 *       other conventions than the model, for example for headlines.
 *   <li>The {@linkplain SampleParagraphs#SPAM spam anchors} are further spam rows. An SVM ignores a row that is beyond its margin, so an anchor counts
 *       only if the fit would no longer remove it. It weighs less than a row of the table, which can overrule it.
 *   <li>Margins become log-odds by a fixed factor at first, and by a {@link MarginScaling} as the rows increase.
 * </ul>
 *
 * <p>If the model was already fine-tuned on a table, the new regression adds to the earlier one, whose scale stays.
 *
 * <p>All folds share the selection and the IDF of the words, and what depends on the number of rows of each label.
 */
final class SingleTextFit {

    private static final List<String> LABELS = List.of("on-topic", "spam");
    private static final LibLinearProblem SVM = new LibLinearProblem(true, 1, 0.3, false);

    /** The log-odds of a margin of 1, unless held-out rows give another scale. */
    private static final double LOG_ODDS_PER_MARGIN = 4;

    /** With this many rows of the rarer label, the fixed scale and that of the held-out rows count equally. */
    private static final double ROWS_TO_CALIBRATE = 20;

    // The weight from which the model's score starts falls from 1 by this much per row of the rarer label, down to the
    // minimum.
    private static final double TRUST_LOST_PER_ROW = 0.1;
    private static final double MIN_TRUST = 0.3;

    private static final float ANCHOR_WEIGHT = 0.15f;

    /** An anchor has no loss once its log-odds exceed the drop threshold by this much. */
    private static final double ANCHOR_CLEARANCE = 2;

    private final SingleTexts texts;
    private final SingleTextColumns columns;
    private final FeatureMatrix matrix;
    private final int[] foldOfRow;

    /** The weight from which the model's score starts; 0 if an earlier regression already reads it. */
    private final double trust;

    /** The fraction of the scale that comes from held-out rows. */
    private final double calibrated;

    /** The weights of the fit on all rows, and then those of each fold. */
    private final float[][] solutions;

    private final float[][] heldOutMargins;

    /**
     * Fits all regressions.
     *
     * @param start the model that has scored the texts
     * @param split holds out each text of the table
     */
    SingleTextFit(NetworkModel start, SingleTexts texts, Split split, long seed) {
        List<Row> rows = texts.rows();
        double rarer = Math.min(distinctTexts(texts, true), distinctTexts(texts, false));

        boolean hasRegression = start.singleTexts().isPresent();
        this.texts = texts;
        this.trust = hasRegression ? 0 : Math.max(MIN_TRUST, 1 - TRUST_LOST_PER_ROW * rarer);
        this.calibrated = hasRegression ? 0 : rarer / (rarer + ROWS_TO_CALIBRATE);
        this.columns = new SingleTextColumns(
                rows.stream().map(Row::features).toList(),
                texts.storable(),
                start.network().vectors().size());
        this.matrix = matrix(rows, columns);
        this.foldOfRow = foldOfRow(rows, split);

        float[][] weights = new float[1 + split.folds()][];
        SvmProblem problem = SvmProblem.ofLabels(SVM, matrix, foldOfRow, split.folds(), seed)
                .withOffsets(offsets(rows, hasRegression ? 1 : trust, SingleTexts.dropLogOdds(start.model())));
        this.heldOutMargins = SvmSolver.solve(problem, true, (fold, _, own) -> weights[1 + fold] = own, _ -> {});
        this.solutions = weights;
    }

    /** Counts the texts of one label. Copies say no more about the table's conventions than one text does. */
    private static int distinctTexts(SingleTexts texts, boolean ofSpam) {
        return texts.ofTable().stream()
                .filter(row -> row.isSpam() == ofSpam)
                .map(row -> row.text().text())
                .collect(Collectors.toSet())
                .size();
    }

    private static FeatureMatrix matrix(List<Row> rows, SingleTextColumns columns) {
        List<FeatureMatrix.Row> all = IntStream.range(0, rows.size())
                .mapToObj(r -> {
                    SparseRow values = columns.row(r);
                    float weight = rows.get(r).source() == Source.SPAM_ANCHORS ? ANCHOR_WEIGHT : 1;
                    return new FeatureMatrix.Row(
                            values.columns(), values.values(), rows.get(r).isSpam() ? 1 : 0, weight);
                })
                .toList();
        return FeatureMatrix.of(LABELS, all, columns.size());
    }

    private static int[] foldOfRow(List<Row> rows, Split split) {
        Map<String, Integer> byId = new HashMap<>();
        for (int fold = 0; fold < split.folds(); fold++) {
            int own = fold;
            split.test(fold).forEach(text -> byId.put(text.article().id(), own));
        }
        return rows.stream()
                .mapToInt(row -> row.source() == Source.TABLE
                        ? Objects.requireNonNull(byId.get(row.text().article().id()))
                        : SvmProblem.NO_FOLD)
                .toArray();
    }

    /** Returns the margins before the fit. Those of the anchors are shifted, so that they reach 1 at their clearance. */
    private static float[] offsets(List<Row> rows, double ofStart, double threshold) {
        double shift = LOG_ODDS_PER_MARGIN - Math.max(0, threshold) - ANCHOR_CLEARANCE;
        float[] offsets = new float[rows.size()];
        for (int r = 0; r < offsets.length; r++) {
            Row row = rows.get(r);
            double logOdds = ofStart * row.startingLogOdds() + (row.source() == Source.SPAM_ANCHORS ? shift : 0);
            offsets[r] = (float) (logOdds / LOG_ODDS_PER_MARGIN);
        }
        return offsets;
    }

    /** Adds the regression of all rows to a model with the same network. */
    Model addTo(NetworkModel model) {
        return addTo(model, SvmProblem.NO_FOLD);
    }

    /** Adds the regression that was fitted without a fold. Its scale comes from the other folds. */
    Model addTo(NetworkModel model, int fold) {
        Scale scale = calibrated == 0 ? Scale.FIXED : scale(fold);
        float[] solution = solutions[1 + fold];
        double[] weights = IntStream.range(0, solution.length)
                .mapToDouble(column -> scale.factor * solution[column])
                .toArray();
        SingleTextModel regression = new SingleTextModel(
                columns.inputs(weights, trust * scale.factor / LOG_ODDS_PER_MARGIN),
                columns.words(weights, weights[columns.size()] + scale.intercept),
                columns.subwords(weights),
                texts.maxLength(),
                texts.knowsOtherLanguages());
        return model.withParts(parts -> parts.plus(regression));
    }

    /** Converts margins to log-odds. */
    private record Scale(double factor, double intercept) {
        static final Scale FIXED = new Scale(LOG_ODDS_PER_MARGIN, 0);
    }

    private Scale scale(int fold) {
        int[] others = IntStream.range(0, foldOfRow.length)
                .filter(row -> foldOfRow[row] != SvmProblem.NO_FOLD && foldOfRow[row] != fold)
                .toArray();
        MarginScaling scaling = MarginScaling.fit(heldOutMargins, matrix, others);
        // The two labels have opposite margins, so the log-odds have twice the slope.
        return new Scale(
                calibrated * 2 * scaling.slope() + (1 - calibrated) * LOG_ODDS_PER_MARGIN,
                calibrated * scaling.priorWeight() * (scaling.logPriors()[1] - scaling.logPriors()[0]));
    }
}

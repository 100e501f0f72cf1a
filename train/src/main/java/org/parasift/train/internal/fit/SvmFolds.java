package org.parasift.train.internal.fit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.parasift.classify.Model;
import org.parasift.classify.internal.math.weights.LabelThresholds;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Prediction;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.eval.CrossValidator;
import org.parasift.train.internal.eval.CrossValidator.Fold;
import org.parasift.train.internal.metrics.FloatList;
import org.parasift.train.internal.solver.FeatureMatrix;
import org.parasift.train.internal.solver.MarginScaling;
import org.parasift.train.internal.solver.SvmProblem;
import org.parasift.train.internal.solver.SvmSolver;

/**
 * Cross-validates a linear SVM and fits it on all rows, in one run of the solver over one matrix.
 *
 * <p>The folds share what does not depend on labels: the selection of features, and their IDF. Each fold's margins become
 * probabilities by a {@link MarginScaling} that was fitted on the other folds.
 *
 * @param folds the predictions of each fold, and its model if that was asked for
 * @param model the model of all rows
 * @param manifest the entries that describe the fit
 */
public record SvmFolds(List<Fold> folds, Model model, MarginScaling scaling, Map<String, String> manifest) {

    /**
     * Fits all models.
     *
     * @param split two or more folds of the extracted rows
     * @param progress receives the percentage of the work that is done
     */
    public static SvmFolds fit(
            ExtractedRows rows,
            Split split,
            TrainerSpec.LibLinear trainer,
            long seed,
            boolean keepsModels,
            IntConsumer progress) {
        MatrixExtractor.Extracted extracted = rows.weighted();
        FeatureMatrix matrix = extracted.rows();
        int[] foldOfRow = foldOfRow(rows, split, matrix);
        SvmProblem problem =
                SvmProblem.ofLabels(LinearTrainer.problem(trainer), matrix, foldOfRow, split.folds(), seed);

        float[][] ofAll = new float[problem.outputs()][];
        float[][][] ofFolds = new float[split.folds()][problem.outputs()][];
        float[][] margins = SvmSolver.solve(
                problem,
                keepsModels,
                (fold, output, weights) -> (fold == SvmProblem.NO_FOLD ? ofAll : ofFolds[fold])[output] = weights,
                done -> progress.accept(100 * done / problem.outputs()));

        // All scalings come first, because the probabilities overwrite the margins.
        List<MarginScaling> scalings = IntStream.range(SvmProblem.NO_FOLD, split.folds())
                .parallel()
                .mapToObj(fold -> MarginScaling.fit(margins, matrix, heldOutByOthers(fold, foldOfRow, rows.texts())))
                .toList();
        List<Fold> folds = new ArrayList<>();
        for (int fold = 0; fold < split.folds(); fold++) {
            MarginScaling scaling = scalings.get(fold + 1);
            List<Example> train = split.train(fold);
            if (!CrossValidator.canTrain(train)) {
                folds.add(Fold.constant(train, matrix.labels(), split.test(fold)));
                continue;
            }
            folds.add(new Fold(
                    keepsModels
                            ? Optional.of(LinearExport.small(scaling.applyTo(ofFolds[fold]), extracted, rows.recipe()))
                            : Optional.empty(),
                    split.test(fold).parallelStream()
                            .map(row -> prediction(row, margins[rows.number(row)], scaling, matrix.labels()))
                            .toList()));
        }
        MarginScaling scaling = scalings.getFirst();
        Model model = LinearExport.small(scaling.applyTo(ofAll), extracted, rows.recipe());
        return new SvmFolds(folds, model, scaling, LinearTrainer.provenance(trainer, matrix, seed));
    }

    /** A label's name always trains, except in a fold that holds out all rows of that label. */
    private static int[] foldOfRow(ExtractedRows rows, Split split, FeatureMatrix matrix) {
        int[] foldOfRow = new int[matrix.size()];
        Map<Integer, Integer> onlyFold = new HashMap<>();
        for (int fold = 0; fold < split.folds(); fold++) {
            for (Example example : split.test(fold)) {
                int row = rows.number(example);
                foldOfRow[row] = fold;
                onlyFold.merge(matrix.label()[row], fold, (one, other) -> one.equals(other) ? one : SvmProblem.NO_FOLD);
            }
        }
        for (int name = rows.texts(); name < foldOfRow.length; name++) {
            foldOfRow[name] = onlyFold.getOrDefault(matrix.label()[name], SvmProblem.NO_FOLD);
        }
        return foldOfRow;
    }

    private static int[] heldOutByOthers(int fold, int[] foldOfRow, int texts) {
        return IntStream.range(0, texts).filter(row -> foldOfRow[row] != fold).toArray();
    }

    /** Reuses the array of the margins if it has one per label, which halves the memory for many labels. */
    private static Prediction prediction(Example row, float[] margins, MarginScaling scaling, List<String> labels) {
        double[] probabilities = new double[labels.size()];
        scaling.probabilities(margins, probabilities);
        float[] stored = margins.length == labels.size() ? margins : new float[labels.size()];
        for (int label = 0; label < stored.length; label++) {
            stored[label] = (float) probabilities[label];
        }
        return new Prediction(row, labels.get(LabelThresholds.NONE.select(probabilities)), FloatList.of(stored));
    }
}

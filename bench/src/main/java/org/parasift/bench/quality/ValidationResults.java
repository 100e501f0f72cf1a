package org.parasift.bench.quality;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.news.CrossValidation;
import org.parasift.train.news.NewsData;
import org.parasift.train.news.NewsDecisions;

/**
 * The predictions of a cross-validation by site. A prediction is labelled spam if the paragraph is dropped.
 *
 * @param decisions the calibration and thresholds
 * @param sets the label file of each article
 * @param seed the random seed for splices and bootstraps
 */
record ValidationResults(CrossValidation heldOut, NewsDecisions decisions, LabelledSets sets, long seed) {
    /** Selects the calibration and thresholds as for the built-in model. */
    static ValidationResults of(CrossValidation heldOut, LabelledSets sets, long seed) {
        return new ValidationResults(heldOut, NewsDecisions.ofBuiltIn(heldOut), sets, seed);
    }

    List<Prediction> predictions() {
        return decided(heldOut.predictions());
    }

    /** Groups the predictions by label file. */
    Map<String, List<Prediction>> bySet() {
        return sets.bySet(predictions());
    }

    /** Predicts the inserted rows of spliced articles, by kind. */
    Map<String, List<Prediction>> spliced(TestSplices splices) {
        List<Prediction> raw = new ArrayList<>();
        for (int fold = 0; fold < heldOut.folds().folds(); fold++) {
            raw.addAll(
                    Evaluation.predictions(heldOut.classifiers().get(fold), NewsData.LABELS, inserted(splices, fold)));
        }
        return TestSplices.byKind(decided(raw));
    }

    /** Returns the rows that a generator inserts into a fold's articles. */
    List<Example> inserted(TestSplices splices, int fold) {
        return splices.make(HeldOutPools.of(heldOut.folds(), fold, sets), seed).stream()
                .filter(Example::counts)
                .toList();
    }

    private List<Prediction> decided(List<Prediction> raw) {
        return raw.stream()
                .map(row -> decisions.applyTo(row).decided(NewsData.LABELS, decisions.policy()))
                .toList();
    }
}

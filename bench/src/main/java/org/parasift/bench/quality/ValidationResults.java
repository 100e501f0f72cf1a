package org.parasift.bench.quality;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.parasift.bench.report.TableValue.Estimate;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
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
        List<Prediction> all = predictions();
        Map<String, List<Prediction>> bySet = new LinkedHashMap<>();
        sets.names()
                .forEach(set -> bySet.put(
                        set,
                        all.stream().filter(row -> sets.has(set, row.example())).toList()));
        return bySet;
    }

    /** Predicts the inserted rows of spliced articles, by kind. */
    Map<String, List<Prediction>> spliced(TestSplices splices) {
        Map<String, List<Prediction>> byKind = new LinkedHashMap<>();
        TestSplices.KINDS.forEach(kind -> byKind.put(kind, new ArrayList<>()));
        byKind.put(TestSplices.TITLE, new ArrayList<>());
        for (int fold = 0; fold < heldOut.folds().folds(); fold++) {
            List<Example> rows = inserted(splices, fold);
            for (Prediction row :
                    decided(Evaluation.predictions(heldOut.classifiers().get(fold), NewsData.LABELS, rows))) {
                byKind.computeIfAbsent(row.example().kind(), kind -> new ArrayList<>())
                        .add(row);
            }
        }
        return byKind;
    }

    /** Returns the rows that a generator inserts into a fold's articles. */
    List<Example> inserted(TestSplices splices, int fold) {
        return splices.make(HeldOutPools.of(heldOut.folds(), fold, sets), seed).stream()
                .filter(Example::counts)
                .toList();
    }

    /** Estimates the fraction of rows that are dropped, with an interval by article. */
    Estimate dropped(List<Prediction> predictions) {
        List<Prediction> asSpam = predictions.stream()
                .map(row -> new Prediction(
                        row.example().labelled(NewsData.SPAM, "", Sure.YES), row.label(), row.probabilities()))
                .toList();
        return SpamScores.of(asSpam, seed).accuracy();
    }

    private List<Prediction> decided(List<Prediction> raw) {
        return raw.stream()
                .map(row -> decisions.applyTo(row).decided(NewsData.LABELS, decisions.policy()))
                .toList();
    }
}

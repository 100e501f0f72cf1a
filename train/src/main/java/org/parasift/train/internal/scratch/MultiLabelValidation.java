package org.parasift.train.internal.scratch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.parts.multilabel.LabelRule;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.classify.internal.parts.multilabel.SparseWeights;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.internal.calibration.HeldOutLabelScores;
import org.parasift.train.internal.calibration.MultiLabelCalibration;
import org.parasift.train.internal.fit.BinaryRelevance;
import org.parasift.train.internal.options.Candidate;

/**
 * The cross-validation of one trainer and recipe on multi-label data.
 *
 * @param calibration the thresholds and scaling that the held-out scores suggest
 * @param scores the held-out metrics with that calibration
 */
public record MultiLabelValidation(
        Candidate candidate, BinaryRelevance training, MultiLabelCalibration calibration, MultiLabelScores scores) {
    /** Further texts are not scored and further folds not trained, which bounds the memory for the held-out scores. */
    private static final int MAX_HELD_OUT = 20_000;

    /** Cross-validates a candidate. {@code begins} receives the index of each fold. */
    public static MultiLabelValidation of(
            MultiLabelCorpus corpus, Split split, Candidate candidate, long seed, IntConsumer begins) {
        Recipe recipe = candidate.recipe();
        BinaryRelevance training = new BinaryRelevance(corpus, recipe);
        int[] foldOf = foldOfEachText(corpus, split);
        List<Integer> texts = new ArrayList<>();
        List<float[]> scores = new ArrayList<>();
        for (int next = 0; next < split.folds() && texts.size() < MAX_HELD_OUT; next++) {
            int fold = next;
            begins.accept(fold);
            BinaryRelevance.Fit fit = training.fit(text -> foldOf[text] != fold, candidate.trainer(), seed);
            MultiLabelModelImpl model = uncalibrated(fit, recipe, corpus.labels());
            List<Integer> own = evenSample(
                    IntStream.range(0, foldOf.length)
                            .filter(text -> foldOf[text] == fold)
                            .toArray(),
                    MAX_HELD_OUT - texts.size());
            texts.addAll(own);
            scores.addAll(own.parallelStream()
                    .map(text -> heldOutScores(model.scores(corpus.text(text)), fit))
                    .toList());
        }
        List<List<String>> actual = texts.stream().map(corpus::labels).toList();
        HeldOutLabelScores heldOut = new HeldOutLabelScores(
                scores, actual.stream().map(labels -> indices(labels, corpus)).toList());
        MultiLabelCalibration calibration = MultiLabelCalibration.fit(heldOut, support(corpus));
        List<List<String>> predicted = scores.stream()
                .map(row -> Arrays.stream(calibration.select(row))
                        .mapToObj(corpus.labels()::get)
                        .toList())
                .toList();
        return new MultiLabelValidation(candidate, training, calibration, MultiLabelScores.of(actual, predicted));
    }

    /** Returns the measure by which thresholds and candidates are selected. */
    public double objective() {
        return (scores.microF1() + scores.macroF1()) / 2;
    }

    /** Returns the number of texts with each label. */
    public static int[] support(MultiLabelCorpus corpus) {
        int[] support = new int[corpus.labels().size()];
        for (int text = 0; text < corpus.size(); text++) {
            for (int label : indices(corpus.labels(text), corpus)) {
                support[label]++;
            }
        }
        return support;
    }

    private static int[] foldOfEachText(MultiLabelCorpus corpus, Split split) {
        Map<String, Integer> foldOfId = new HashMap<>();
        for (int fold = 0; fold < split.folds(); fold++) {
            for (Example row : split.test(fold)) {
                foldOfId.put(row.article().id(), fold);
            }
        }
        return corpus.texts().counted().stream()
                .mapToInt(
                        row -> Objects.requireNonNull(foldOfId.get(row.article().id())))
                .toArray();
    }

    private static MultiLabelModelImpl uncalibrated(BinaryRelevance.Fit fit, Recipe recipe, List<String> labels) {
        SparseWeights weights = SparseWeights.of(fit.keys(), fit.perLabel());
        return new MultiLabelModelImpl(
                recipe, fit.idf(), labels, weights, new LabelRule(0, false), Calibration.NONE, Map.of(), List.of());
    }

    private static List<Integer> evenSample(int[] texts, int max) {
        int size = Math.min(texts.length, max);
        return IntStream.range(0, size)
                .mapToObj(i -> texts[(int) ((long) i * texts.length / size)])
                .toList();
    }

    private static int[] indices(List<String> labels, MultiLabelCorpus corpus) {
        return labels.stream()
                .mapToInt(label -> Collections.binarySearch(corpus.labels(), label))
                .toArray();
    }

    /** A label that the other folds could not train gets an infinite score, which calibration ignores. */
    private static float[] heldOutScores(double[] scores, BinaryRelevance.Fit fit) {
        float[] row = new float[scores.length];
        for (int label = 0; label < row.length; label++) {
            row[label] = (float) scores[label];
            if (fit.perLabel().get(label).isConstant()) {
                row[label] = Math.copySign(Float.POSITIVE_INFINITY, row[label]);
            }
        }
        return row;
    }
}

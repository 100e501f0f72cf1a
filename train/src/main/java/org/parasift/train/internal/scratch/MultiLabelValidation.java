package org.parasift.train.internal.scratch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.internal.calibration.HeldOutLabelScores;
import org.parasift.train.internal.calibration.MultiLabelCalibration;
import org.parasift.train.internal.fit.BinaryRelevance;
import org.parasift.train.internal.options.Candidate;

/**
 * The cross-validation of one trainer and recipe on multi-label data.
 *
 * @param calibration the thresholds and scaling that the held-out scores suggest
 * @param heldOut the labels that each held-out text gets with that calibration
 * @param folds the number of folds that were fitted
 * @param isDropped whether the candidate had lost before the last fold
 */
public record MultiLabelValidation(
        Candidate candidate,
        BinaryRelevance training,
        MultiLabelCalibration calibration,
        HeldOutLabels heldOut,
        int folds,
        boolean isDropped) {
    /** Further texts are not scored and further folds not trained, which bounds the memory for the held-out scores. */
    private static final int MAX_HELD_OUT = 20_000;

    /**
     * Cross-validates a candidate.
     *
     * @param rival the validation on the same folds that the candidate must beat; it is dropped once that is unlikely
     * @param begins receives the index of each fold
     */
    public static MultiLabelValidation of(
            MultiLabelCorpus corpus,
            Split split,
            Candidate candidate,
            Optional<MultiLabelValidation> rival,
            long seed,
            IntConsumer begins) {
        BinaryRelevance training = new BinaryRelevance(corpus, candidate.recipe());
        int[] foldOf = foldOfEachText(corpus, split);
        List<List<String>> actual = new ArrayList<>();
        List<float[]> scores = new ArrayList<>();
        for (int next = 0; ; next++) {
            int fold = next;
            begins.accept(fold);
            BinaryRelevance.Fit fit = training.fit(text -> foldOf[text] != fold, candidate.trainer(), seed);
            IntFunction<double[]> scorer = training.scorer(fit);
            List<Integer> own = evenSample(
                    IntStream.range(0, foldOf.length)
                            .filter(text -> foldOf[text] == fold)
                            .toArray(),
                    MAX_HELD_OUT - scores.size());
            own.forEach(text -> actual.add(corpus.labels(text)));
            scores.addAll(own.parallelStream()
                    .map(text -> heldOutScores(scorer.apply(text), fit))
                    .toList());

            boolean isLast = fold == split.folds() - 1 || scores.size() >= MAX_HELD_OUT;
            if (isLast || (rival.isPresent() && scores.size() >= Candidates.MIN_ROWS_TO_DROP)) {
                MultiLabelCalibration calibration = calibrate(corpus, actual, scores);
                HeldOutLabels heldOut = new HeldOutLabels(actual, predict(corpus, calibration, scores));
                if (isLast || heldOut.hasLostTo(rival.orElseThrow().heldOut)) {
                    return new MultiLabelValidation(candidate, training, calibration, heldOut, fold + 1, !isLast);
                }
            }
        }
    }

    private static MultiLabelCalibration calibrate(
            MultiLabelCorpus corpus, List<List<String>> actual, List<float[]> scores) {
        List<int[]> indices =
                actual.stream().map(labels -> indices(labels, corpus)).toList();
        return MultiLabelCalibration.fit(new HeldOutLabelScores(scores, indices), support(corpus));
    }

    private static List<List<String>> predict(
            MultiLabelCorpus corpus, MultiLabelCalibration calibration, List<float[]> scores) {
        return scores.stream()
                .map(row -> Arrays.stream(calibration.select(row))
                        .mapToObj(corpus.labels()::get)
                        .toList())
                .toList();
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

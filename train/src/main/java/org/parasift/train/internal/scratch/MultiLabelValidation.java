package org.parasift.train.internal.scratch;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.parasift.io.internal.labels.UserThresholds;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.HeldOutPredictions;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.internal.calibration.HeldOutLabelScores;
import org.parasift.train.internal.calibration.MultiLabelCalibration;
import org.parasift.train.internal.fit.BinaryRelevance;
import org.parasift.train.internal.options.Candidate;

/**
 * The cross-validation of one trainer and recipe on multi-label data.
 *
 * @param onAll gives the fit on all texts
 * @param calibration the thresholds and scaling that the held-out scores suggest
 * @param scores those of the labels that the held-out texts get with that calibration
 * @param predictions lists those labels for every text
 */
public record MultiLabelValidation(
        Candidate candidate,
        Supplier<BinaryRelevance.Fit> onAll,
        MultiLabelCalibration calibration,
        MultiLabelScores scores,
        Supplier<HeldOutPredictions> predictions) {

    /** Further texts are not scored, which bounds the time of the search for thresholds. */
    private static final int MAX_HELD_OUT = 20_000;

    /**
     * Cross-validates a candidate.
     *
     * @param progress receives the percentage of the work that is done
     */
    public static MultiLabelValidation of(
            MultiLabelCorpus corpus,
            Split split,
            Candidate candidate,
            UserThresholds thresholds,
            long seed,
            IntConsumer progress) {
        BinaryRelevance.Validated validated = new BinaryRelevance(corpus, candidate.recipe())
                .crossValidate(foldOfEachText(corpus, split), split.folds(), candidate.trainer(), seed, progress);
        List<Integer> texts = evenSample(corpus.size());
        List<List<String>> actual = texts.stream().map(corpus::labels).toList();
        List<float[]> scores =
                texts.stream().map(text -> validated.heldOut()[text]).toList();
        List<int[]> indices =
                actual.stream().map(labels -> indices(labels, corpus)).toList();
        MultiLabelCalibration calibration = MultiLabelCalibration.fit(
                        new HeldOutLabelScores(scores, indices), support(corpus))
                .with(thresholds.indexedBy(corpus.labels()));
        List<List<String>> predicted =
                scores.stream().map(row -> select(corpus, calibration, row)).toList();
        return new MultiLabelValidation(
                candidate,
                validated.onAll(),
                calibration,
                MultiLabelScores.of(actual, predicted),
                () -> HeldOutPredictions.of(
                        corpus.labels(),
                        corpus,
                        text -> predict(corpus, calibration, validated.heldOut()[text])));
    }

    /** Returns the measure by which thresholds and candidates are selected: the mean of micro and macro F1. */
    public double objective() {
        return (scores.microF1() + scores.macroF1()) / 2;
    }

    private static List<String> select(MultiLabelCorpus corpus, MultiLabelCalibration calibration, float[] raw) {
        return Arrays.stream(calibration.select(raw))
                .mapToObj(corpus.labels()::get)
                .toList();
    }

    private static HeldOutPredictions.Predicted predict(
            MultiLabelCorpus corpus, MultiLabelCalibration calibration, float[] raw) {
        return new HeldOutPredictions.Predicted(
                select(corpus, calibration, raw),
                label -> calibration.probability(raw, Collections.binarySearch(corpus.labels(), label)));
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

    private static List<Integer> evenSample(int texts) {
        int size = Math.min(texts, MAX_HELD_OUT);
        return IntStream.range(0, size)
                .mapToObj(i -> (int) ((long) i * texts / size))
                .toList();
    }

    private static int[] indices(List<String> labels, MultiLabelCorpus corpus) {
        return labels.stream()
                .mapToInt(label -> Collections.binarySearch(corpus.labels(), label))
                .toArray();
    }
}

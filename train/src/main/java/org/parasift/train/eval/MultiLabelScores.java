package org.parasift.train.eval;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.internal.text.LabelTable;

/**
 * The precision, recall and F1 of multi-label predictions.
 *
 * @param texts the number of texts
 * @param exactMatches the number of texts whose predicted labels are exactly their actual ones
 * @param perLabel the counts of each label that is actual or predicted for some text
 */
public record MultiLabelScores(int texts, int exactMatches, SortedMap<String, Counts> perLabel) {
    /**
     * Copies the counts.
     *
     * @param texts the number of texts
     * @param exactMatches the number of exact matches
     * @param perLabel the counts of each label
     */
    public MultiLabelScores {
        perLabel = Collections.unmodifiableSortedMap(new TreeMap<>(perLabel));
    }

    /**
     * The decisions for one label, or for all labels together. A metric whose denominator is 0 is 0.
     *
     * @param actual the number of times that the label applies
     * @param predicted the number of times that it is predicted
     * @param correct the number of times that it applies and is predicted
     */
    public record Counts(long actual, long predicted, long correct) {
        private static final Counts ZERO = new Counts(0, 0, 0);

        /** {@return the fraction of the predictions that are correct} */
        public double precision() {
            return ratio(correct, predicted);
        }

        /** {@return the fraction of the actual labels that are predicted} */
        public double recall() {
            return ratio(correct, actual);
        }

        /** {@return the harmonic mean of precision and recall} */
        public double f1() {
            return ratio(2 * correct, actual + predicted);
        }

        private Counts plus(Counts other) {
            return new Counts(actual + other.actual, predicted + other.predicted, correct + other.correct);
        }
    }

    /**
     * Scores a classifier on labelled texts. Labels that it does not know count as missed.
     *
     * @param classifier the classifier
     * @param data the test data
     * @return the scores
     */
    public static MultiLabelScores of(MultiLabelClassifier classifier, MultiLabelCorpus data) {
        MultiLabelCorpus corpus = data.spelledLike(classifier.labels());
        List<List<String>> actual =
                IntStream.range(0, corpus.size()).mapToObj(corpus::labels).toList();
        List<List<String>> predicted = IntStream.range(0, corpus.size())
                .parallel()
                .mapToObj(i -> classifier.predict(corpus.input(i)).labels())
                .toList();
        return of(actual, predicted);
    }

    /**
     * Compares the distinct actual and predicted labels of each text.
     *
     * @param actual the actual labels of each text
     * @param predicted the predicted labels of each text
     * @return the scores
     * @throws IllegalArgumentException if the lists differ in length
     */
    public static MultiLabelScores of(List<List<String>> actual, List<List<String>> predicted) {
        if (actual.size() != predicted.size()) {
            throw new IllegalArgumentException(actual.size() + " texts but " + predicted.size() + " predictions");
        }
        SortedMap<String, Counts> perLabel = new TreeMap<>();
        int exactMatches = 0;
        for (int text = 0; text < actual.size(); text++) {
            Set<String> truth = Set.copyOf(actual.get(text));
            Set<String> answer = Set.copyOf(predicted.get(text));
            truth.forEach(label -> perLabel.merge(label, new Counts(1, 0, 0), Counts::plus));
            answer.forEach(
                    label -> perLabel.merge(label, new Counts(0, 1, truth.contains(label) ? 1 : 0), Counts::plus));
            exactMatches += truth.equals(answer) ? 1 : 0;
        }
        return new MultiLabelScores(actual.size(), exactMatches, perLabel);
    }

    /** {@return the counts of all labels together, which give the micro-averaged metrics} */
    public Counts micro() {
        return perLabel.values().stream().reduce(Counts.ZERO, Counts::plus);
    }

    /** {@return the F1 of all decisions together, in which frequent labels count most} */
    public double microF1() {
        return micro().f1();
    }

    /** {@return the mean F1 of the labels, in which rare labels count as much as frequent ones} */
    public double macroF1() {
        return mean(Counts::f1);
    }

    /** {@return the fraction of texts whose predicted labels are exactly their actual ones} */
    public double subsetAccuracy() {
        return ratio(exactMatches, texts);
    }

    /** Returns a table with the precision, recall, F1 and support of each label, the subset accuracy and the averages. */
    @Override
    public String toString() {
        LabelTable table = new LabelTable("F1", "support");
        perLabel.forEach((label, of) -> table.add(label, of.precision(), of.recall(), of.f1(), of.actual));
        Counts all = micro();
        table.addOverall("subset accuracy", subsetAccuracy(), texts);
        table.add("micro average", all.precision(), all.recall(), all.f1(), all.actual);
        table.add("macro average", mean(Counts::precision), mean(Counts::recall), macroF1(), all.actual);
        return table.toString();
    }

    private double mean(ToDoubleFunction<Counts> metric) {
        return perLabel.values().stream().mapToDouble(metric).average().orElse(0);
    }

    private static double ratio(long part, long whole) {
        return whole == 0 ? 0 : (double) part / whole;
    }
}

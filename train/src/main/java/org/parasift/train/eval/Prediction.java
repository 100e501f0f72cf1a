package org.parasift.train.eval;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Probabilities;
import org.parasift.classify.Verdict;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.metrics.FloatList;
import org.parasift.train.internal.metrics.LabelIndex;

/**
 * The output of a classifier or baseline for a labelled row. The classifier's decision rules can override its thresholds, for
 * example to keep a text that has only one line, so a decision must come from {@link #decision} and not from the probability.
 *
 * @param example the row, with its actual label
 * @param label the predicted label
 * @param probabilities the probability of each label, in the order of the evaluation's labels
 * @param mildestAllowed the mildest decision that the rules allow at any threshold, usually {@link Decision#KEEP}
 * @param harshestAllowed the harshest decision that the rules allow: {@link Decision#DROP} unless one protects the row
 */
public record Prediction(
        Example example, String label, List<Double> probabilities, Decision mildestAllowed, Decision harshestAllowed) {
    /**
     * Copies the probabilities, unless they are known to be immutable.
     *
     * @param example the row
     * @param label the predicted label
     * @param probabilities the probability of each label
     * @param mildestAllowed the mildest decision that the rules allow
     * @param harshestAllowed the harshest decision that the rules allow
     */
    public Prediction {
        Objects.requireNonNull(label, "label");
        probabilities = probabilities instanceof FloatList ? probabilities : List.copyOf(probabilities);
    }

    /**
     * Creates a prediction whose decision depends only on the thresholds.
     *
     * @param example the row
     * @param label the predicted label
     * @param probabilities the probability of each label
     */
    public Prediction(Example example, String label, List<Double> probabilities) {
        this(example, label, probabilities, Decision.KEEP, Decision.DROP);
    }

    /**
     * Classifies labelled rows. Consecutive rows of an article are classified together.
     *
     * @param classifier the classifier
     * @param labels the order of the probabilities; a label that the classifier lacks gets 0
     * @param rows the rows
     * @return one prediction per row, in order
     */
    public static List<Prediction> of(ParagraphClassifier classifier, List<String> labels, List<Example> rows) {
        int[] starts = IntStream.range(0, rows.size())
                .filter(i ->
                        i == 0 || !rows.get(i).article().equals(rows.get(i - 1).article()))
                .toArray();
        return IntStream.range(0, starts.length)
                .parallel()
                .mapToObj(a -> rows.subList(starts[a], a + 1 < starts.length ? starts[a + 1] : rows.size()))
                .map(article -> ofArticle(classifier, labels, article))
                .<Prediction>mapMulti(List::forEach)
                .toList();
    }

    private static List<Prediction> ofArticle(ParagraphClassifier classifier, List<String> labels, List<Example> rows) {
        Example first = rows.getFirst();
        List<Verdict> verdicts = classifier.classify(first.input());
        DecisionPolicy policy = classifier.model().policy();
        return rows.stream()
                .map(row -> ofVerdict(row, verdicts.get(row.paragraph()), labels, policy))
                .toList();
    }

    /**
     * Predicts the label that a rule gives each row, with a probability of 1.
     *
     * @param labels the order of the probabilities
     * @param rows the rows
     * @param rule returns one of the labels
     * @return one prediction per row, in order
     */
    public static List<Prediction> ofRule(List<String> labels, List<Example> rows, Function<Example, String> rule) {
        LabelIndex index = new LabelIndex(labels);
        Map<String, List<Double>> certain = new HashMap<>();
        Function<String, List<Double>> oneHot = label -> {
            float[] probabilities = new float[labels.size()];
            probabilities[index.of(label)] = 1;
            return FloatList.of(probabilities);
        };
        return rows.stream()
                .map(row -> {
                    String label = rule.apply(row);
                    return new Prediction(row, label, certain.computeIfAbsent(label, oneHot));
                })
                .toList();
    }

    /** Converts a verdict that was made with the given thresholds. A label that the verdict lacks gets probability 0. */
    private static Prediction ofVerdict(Example example, Verdict verdict, List<String> labels, DecisionPolicy policy) {
        Decision actual = verdict.decision();
        int override = actual.compareTo(policy.decide(verdict.probability(policy.dropLabel())));
        boolean fixed = verdict.basis().isUnreadable();
        return new Prediction(
                example,
                verdict.label(),
                FloatList.compact(inOrder(verdict.probabilities(), labels)),
                fixed || override > 0 ? actual : Decision.KEEP,
                fixed || override < 0 ? actual : Decision.DROP);
    }

    /** Looking up each label takes quadratic time, so it is done only if the orders differ. */
    private static double[] inOrder(Probabilities probabilities, List<String> labels) {
        return probabilities.labels().equals(labels)
                ? probabilities.toArray()
                : labels.stream().mapToDouble(probabilities::of).toArray();
    }

    /** {@return whether the predicted label differs from the actual one} */
    public boolean isWrong() {
        return !label.equals(example.label());
    }

    /**
     * Applies thresholds and rules. With the classifier's own thresholds, the result is exactly what cleaning does.
     *
     * @param labels the order of the probabilities
     * @param policy the thresholds
     * @return the decision
     */
    public Decision decision(List<String> labels, DecisionPolicy policy) {
        int drop = labels.indexOf(policy.dropLabel());
        Decision decision = drop < 0 ? Decision.KEEP : policy.decide(probabilities.get(drop));
        return decision.compareTo(mildestAllowed) < 0
                ? mildestAllowed
                : decision.compareTo(harshestAllowed) > 0 ? harshestAllowed : decision;
    }

    /**
     * Replaces the predicted label with the one that the {@link #decision} implies.
     *
     * @param labels the order of the probabilities
     * @param policy the thresholds
     * @return a prediction with that label, or this one unless the labels are the policy's drop label and one other
     */
    public Prediction withDecidedLabel(List<String> labels, DecisionPolicy policy) {
        int drop = labels.indexOf(policy.dropLabel());
        if (labels.size() != 2 || drop < 0) {
            return this;
        }
        String decided = labels.get(decision(labels, policy) == Decision.DROP ? drop : 1 - drop);
        return decided.equals(label)
                ? this
                : new Prediction(example, decided, probabilities, mildestAllowed, harshestAllowed);
    }

    /** Returns both labels and the start of the text, such as {@code predicted spam, actual on-topic: 'Read more'}. */
    @Override
    public String toString() {
        return "predicted " + label + ", actual " + example.label() + ": " + Quoting.quote(example.text());
    }
}

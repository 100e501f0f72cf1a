package org.parasift.train.eval;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.metrics.Baselines;

/**
 * The scores of a classifier and of the baselines on the same labelled rows.
 *
 * @param scores the classifier's scores
 * @param articles the number of articles or standalone texts
 * @param paragraphs the number of rows, including those that were not scored
 * @param predictions one prediction per scored row
 * @param leaked the IDs of near-duplicates of training articles or texts; they are excluded, unless no others remain
 * @param baselines by name, the scores of three rules if the labels are {@code spam} and one other, and otherwise of
 *     always predicting the most frequent label
 * @param decided the effect of the model's thresholds; empty unless the model has a label to remove. Existing
 *     predictions must also have exactly two labels.
 */
public record Evaluation(
        Scores scores,
        int articles,
        int paragraphs,
        List<Prediction> predictions,
        List<String> leaked,
        SortedMap<String, Scores> baselines,
        Optional<Decided> decided) {
    /**
     * The effect of a model's thresholds.
     *
     * @param policy the thresholds
     * @param counts the number of rows per decision
     * @param scores the scores if exactly the dropped rows count as spam; unless one of two labels is
     *     removed, their labels are {@code on-topic} and {@code spam}
     */
    public record Decided(DecisionPolicy policy, Decisions counts, Scores scores) {}

    private static final long SEED = 1;

    /**
     * Copies the collections.
     *
     * @param scores the scores
     * @param articles the number of articles
     * @param paragraphs the number of rows
     * @param predictions the predictions
     * @param leaked the IDs of training articles
     * @param baselines the scores of the baselines
     * @param decided the effect of the thresholds
     */
    public Evaluation {
        predictions = List.copyOf(predictions);
        leaked = List.copyOf(leaked);
        baselines = Collections.unmodifiableSortedMap(new TreeMap<>(baselines));
    }

    /**
     * Scores a classifier, excluding the articles that it was trained on.
     *
     * @param classifier the classifier
     * @param data the test data
     * @return the evaluation, with all confidence intervals
     * @throws InputException if there is no row to score, or a row has a label that the model does not know
     */
    public static Evaluation of(ParagraphClassifier classifier, Corpus data) {
        return of(classifier, data, Intervals.ALL);
    }

    /**
     * Scores a classifier like {@link #of(ParagraphClassifier, Corpus)}, but saves the time for some intervals.
     *
     * @param classifier the classifier
     * @param data the test data
     * @param intervals the metrics that get confidence intervals
     * @return the evaluation
     * @throws InputException if there is no row to score, or a row has a label that the model does not know
     */
    public static Evaluation of(ParagraphClassifier classifier, Corpus data, Intervals intervals) {
        List<String> labels = classifier.model().labels();
        Corpus corpus = data.spelledLike(labels);
        if (corpus.counted().isEmpty()) {
            throw CorpusChecks.invalid(
                    corpus,
                    Problem.of("no rows to score", "labelled rows that are not marked unsure")
                            .see(Setting.LABEL_COLUMN));
        }
        CorpusChecks.requireLabels(corpus, labels, "the model");
        List<String> leaked = TrainedOn.leaked(classifier, corpus);
        List<Prediction> predictions = Prediction.of(classifier, labels, TrainedOn.unseen(corpus, leaked));
        return ofLabels(labels, corpus, predictions, leaked, intervals)
                .withDecisions(classifier.model().policy(), classifier.model().dropLabels(), intervals);
    }

    /**
     * Scores existing predictions, such as those from cross-validation: one per counted row, in any order.
     *
     * @param labels all labels, sorted, in the order of the probabilities
     * @param corpus the labelled data
     * @param predictions the predictions
     * @return the evaluation
     */
    public static Evaluation of(List<String> labels, Corpus corpus, List<Prediction> predictions) {
        return ofLabels(labels, corpus, predictions, List.of(), Intervals.ALL);
    }

    /**
     * Scores out-of-fold predictions, in any order, and the decisions that the model's {@code policy} makes from them.
     *
     * @param labels all labels, sorted, in the order of the probabilities
     * @param corpus the labelled data
     * @param predictions the predictions
     * @param leaked the IDs of the articles that trained the model
     * @param policy the thresholds
     * @return the evaluation
     */
    public static Evaluation of(
            List<String> labels,
            Corpus corpus,
            List<Prediction> predictions,
            List<String> leaked,
            DecisionPolicy policy) {
        return ofLabels(labels, corpus, predictions, leaked, Intervals.ALL).withDecisions(policy);
    }

    private static Evaluation ofLabels(
            List<String> labels,
            Corpus corpus,
            List<Prediction> predictions,
            List<String> leaked,
            Intervals intervals) {
        TreeMap<String, Scores> baselines = new TreeMap<>();
        baselinePredictions(labels, predictions)
                .forEach((name, rows) -> baselines.put(name, Scores.of(labels, rows, SEED, ofBaselines(intervals))));
        return new Evaluation(
                Scores.of(labels, predictions, SEED, intervals),
                corpus.articles().size(),
                corpus.examples().size(),
                predictions,
                leaked,
                baselines,
                Optional.empty());
    }

    private static Map<String, List<Prediction>> baselinePredictions(
            List<String> labels, List<Prediction> predictions) {
        List<Example> rows = predictions.stream().map(Prediction::example).toList();
        Map<String, List<Prediction>> all = new TreeMap<>();
        Baselines.applicable(labels, rows)
                .forEach((name, rule) -> all.put(name, Prediction.ofRule(labels, rows, rule)));
        return all;
    }

    private static Intervals ofBaselines(Intervals intervals) {
        return intervals == Intervals.ALL ? intervals : Intervals.NONE;
    }

    /**
     * Scores the decisions that other thresholds make from the same predictions.
     *
     * @param policy the thresholds
     * @return a copy with another {@link #decided}, which is empty unless the labels are the policy's drop label and one
     *     other; for more labels, evaluate a classifier with that policy
     */
    public Evaluation withDecisions(DecisionPolicy policy) {
        boolean applies = scores.labels().size() == 2 && scores.labels().contains(policy.dropLabel());
        return withDecisions(policy, applies ? List.of(policy.dropLabel()) : List.of(), Intervals.ALL);
    }

    private Evaluation withDecisions(DecisionPolicy policy, List<String> dropLabels, Intervals intervals) {
        if (dropLabels.isEmpty()) {
            return new Evaluation(scores, articles, paragraphs, predictions, leaked, baselines, Optional.empty());
        }
        DropLabelScores cleaning = new DropLabelScores(scores.labels(), dropLabels, SEED);
        Decided decisions = new Decided(
                policy,
                Decisions.count(scores.labels(), dropLabels, predictions, policy),
                cleaning.ofDecisions(policy, predictions, scores, intervals));
        TreeMap<String, Scores> rules = new TreeMap<>(baselines);
        baselinePredictions(scores.labels(), predictions)
                .forEach((name, rows) -> rules.computeIfPresent(
                        name, (_, rule) -> cleaning.completed(rule, rows, ofBaselines(intervals))));
        return new Evaluation(
                cleaning.completed(scores, predictions, intervals),
                articles,
                paragraphs,
                predictions,
                leaked,
                rules,
                Optional.of(decisions));
    }

    /** {@return the number of scored rows} */
    public int scored() {
        return predictions.size();
    }

    /** {@return the predictions whose label is wrong, in order} */
    public List<Prediction> errors() {
        return predictions.stream().filter(Prediction::isWrong).toList();
    }

    /** {@return whether the model was trained on every article, which makes the scores optimistically biased} */
    public boolean onTrainingData() {
        return !leaked.isEmpty() && leaked.size() == articles;
    }

    /** Returns the table of the {@link #scores}, followed by the decisions, the baselines and any overlap with training. */
    @Override
    public String toString() {
        StringJoiner text = new StringJoiner("\n").add(scores + "\n");
        decided.ifPresent(of -> text.add("dropped " + (scores.labels().size() == 2 ? of.policy.dropLabel() : "rows")
                + ": precision "
                + NumberFormats.score(of.counts.precision()) + ", recall " + NumberFormats.score(of.counts.recall())
                + ", F1 " + NumberFormats.score(of.counts.f1())));
        baselines.forEach((name, of) -> text.add("baseline, " + name + ": accuracy "
                + NumberFormats.score(of.accuracy()) + ", macro F1 " + NumberFormats.score(of.macroF1())));
        if (onTrainingData()) {
            text.add("warning: the model was trained on this data, so the scores are optimistically biased");
        } else if (!leaked.isEmpty()) {
            text.add("excluded: " + leaked.size() + " of " + articles
                    + " articles or texts, which the model was trained on");
        }
        return text.toString();
    }
}

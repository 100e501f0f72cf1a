package org.parasift.train.eval;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.io.internal.numerals.NumberFormats;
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
 * @param decided the effect of the model's thresholds; empty without a model, or unless the labels are {@code spam} and
 *     one other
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
     * @param scores the scores if exactly the dropped rows count as spam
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
                    corpus, "no rows to score", "labelled rows that are not marked unsure; see --label-column");
        }
        CorpusChecks.requireLabels(corpus, labels, "the model", "");
        List<String> leaked = TrainedOn.leaked(classifier, corpus);
        List<Prediction> predictions = Prediction.of(classifier, labels, TrainedOn.unseen(corpus, leaked));
        return of(
                labels,
                corpus,
                predictions,
                leaked,
                Optional.of(classifier.model().policy()),
                intervals);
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
        return of(labels, corpus, predictions, List.of(), Optional.empty(), Intervals.ALL);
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
        return of(labels, corpus, predictions, leaked, Optional.of(policy), Intervals.ALL);
    }

    private static Evaluation of(
            List<String> labels,
            Corpus corpus,
            List<Prediction> predictions,
            List<String> leaked,
            Optional<DecisionPolicy> policy,
            Intervals intervals) {
        List<Example> rows = predictions.stream().map(Prediction::example).toList();
        TreeMap<String, Scores> baselines = new TreeMap<>();
        Intervals ofRules = intervals == Intervals.ALL ? intervals : Intervals.NONE;
        Baselines.applicable(labels, rows)
                .forEach((name, rule) ->
                        baselines.put(name, Scores.of(labels, Prediction.ofRule(labels, rows, rule), SEED, ofRules)));
        Scores scores = Scores.of(labels, predictions, SEED, intervals);
        return new Evaluation(
                scores,
                corpus.articles().size(),
                corpus.examples().size(),
                predictions,
                leaked,
                baselines,
                policy.flatMap(thresholds -> decided(predictions, scores, thresholds, intervals)));
    }

    private static Optional<Decided> decided(
            List<Prediction> predictions, Scores scores, DecisionPolicy policy, Intervals intervals) {
        List<String> labels = scores.labels();
        List<Prediction> decided = predictions.stream()
                .map(row -> row.withDecidedLabel(labels, policy))
                .toList();
        return Decisions.of(labels, predictions, policy)
                .map(counts -> new Decided(
                        policy,
                        counts,
                        decided.equals(predictions) ? scores : Scores.of(labels, decided, SEED, intervals)));
    }

    /**
     * Scores the decisions that other thresholds make from the same predictions.
     *
     * @param policy the thresholds
     * @return a copy with another {@link #decided}
     */
    public Evaluation withDecisions(DecisionPolicy policy) {
        Optional<Decided> own = decided(predictions, scores, policy, Intervals.ALL);
        return new Evaluation(scores, articles, paragraphs, predictions, leaked, baselines, own);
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
        decided.ifPresent(of -> text.add("dropped " + of.policy.dropLabel() + ": precision "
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

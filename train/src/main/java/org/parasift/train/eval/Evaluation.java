package org.parasift.train.eval;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.io.internal.data.JsonWriter;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.eval.ScoresJson;
import org.parasift.train.internal.metrics.Baselines;
import org.parasift.train.internal.text.Sketches;

/**
 * The scores of a classifier and of the baselines on the same labelled rows.
 *
 * @param scores the classifier's scores
 * @param articles the number of articles or standalone texts
 * @param paragraphs the number of rows, including those that were not scored
 * @param scored the number of scored rows
 * @param leaked the IDs of near-duplicates of training articles or texts; they are excluded, unless no others remain
 * @param baselines the scores of the {@link Baselines}, by name
 * @param decided the effect of the model's thresholds; empty without a model, or unless the labels are {@code spam} and
 *     one other
 */
public record Evaluation(
        Scores scores,
        int articles,
        int paragraphs,
        int scored,
        List<String> leaked,
        SortedMap<String, Scores> baselines,
        Optional<Decided> decided) {
    /**
     * The effect of a model's thresholds: the rows per decision, and the scores if exactly the dropped rows count as
     * spam.
     */
    public record Decided(DecisionPolicy policy, Decisions counts, Scores scores) {}

    /** The manifest key that holds the {@link Sketches} of a model's training articles. */
    public static final String SKETCHES = "data.sketches";

    private static final long SEED = 1;

    public Evaluation {
        leaked = List.copyOf(leaked);
        baselines = Collections.unmodifiableSortedMap(new TreeMap<>(baselines));
    }

    /**
     * Scores existing predictions, such as those from cross-validation: one per counted row, in any order.
     *
     * @param labels all labels, sorted, in the order of the probabilities
     */
    public static Evaluation of(List<String> labels, Corpus corpus, List<Prediction> predictions) {
        return of(labels, corpus, predictions, List.of(), Optional.empty(), Intervals.ALL);
    }

    /**
     * Scores out-of-fold predictions, in any order, and the decisions that the model's {@code policy} makes from them.
     *
     * @param labels all labels, sorted, in the order of the probabilities
     * @param leaked the articles that trained the model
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
        List<Example> rows = Prediction.examples(predictions);
        TreeMap<String, Scores> baselines = new TreeMap<>();
        Intervals ofRules = intervals == Intervals.ALL ? intervals : Intervals.NONE;
        Baselines.predictions(labels, rows)
                .forEach((name, guesses) -> baselines.put(name, Scores.of(labels, guesses, SEED, ofRules)));
        Scores scores = Scores.of(labels, predictions, SEED, intervals);
        return new Evaluation(
                scores,
                corpus.articles().size(),
                corpus.examples().size(),
                predictions.size(),
                leaked,
                baselines,
                policy.flatMap(thresholds -> decided(predictions, scores, thresholds, intervals)));
    }

    private static Optional<Decided> decided(
            List<Prediction> predictions, Scores scores, DecisionPolicy policy, Intervals intervals) {
        List<String> labels = scores.labels();
        List<Prediction> decided =
                predictions.stream().map(row -> row.decided(labels, policy)).toList();
        return Decisions.of(labels, predictions, policy)
                .map(counts -> new Decided(
                        policy,
                        counts,
                        decided.equals(predictions) ? scores : Scores.of(labels, decided, SEED, intervals)));
    }

    /**
     * Scores a classifier, excluding the articles that it was trained on.
     *
     * @throws InputException if a row has a label that the model does not know
     */
    public static Evaluation of(ParagraphClassifier classifier, Corpus data) {
        return judged(classifier, data).evaluation;
    }

    /** An evaluation and the predictions behind it. */
    public record Judged(Evaluation evaluation, List<Prediction> predictions) {
        public Judged {
            predictions = List.copyOf(predictions);
        }
    }

    /** Scores a classifier like {@link #of(ParagraphClassifier, Corpus)}, and also returns its predictions. */
    public static Judged judged(ParagraphClassifier classifier, Corpus data) {
        return judged(classifier, data, Intervals.ALL);
    }

    /** Scores a classifier with only the selected intervals; {@link #toJson} requires all of them. */
    public static Judged judged(ParagraphClassifier classifier, Corpus data, Intervals intervals) {
        List<String> labels = classifier.model().labels();
        Corpus corpus = data.spelledLike(labels);
        if (corpus.counted().isEmpty()) {
            throw corpus.invalid("no rows to score", "labelled rows that are not marked unsure; see --label-column");
        }
        corpus.requireLabels(labels, "the model", "");
        List<String> leaked = leaked(classifier, corpus);
        List<Prediction> predictions = predictions(classifier, labels, unseen(corpus, leaked));
        DecisionPolicy policy = classifier.model().policy();
        return new Judged(of(labels, corpus, predictions, leaked, Optional.of(policy), intervals), predictions);
    }

    /** Returns a copy that scores other predictions for the same rows. */
    public Evaluation with(List<Prediction> predictions) {
        Scores rescored = Scores.of(scores.labels(), predictions, SEED);
        return new Evaluation(rescored, articles, paragraphs, scored, leaked, baselines, decided);
    }

    /** Returns a copy that also scores the decisions of a policy, given the predictions behind this evaluation. */
    public Evaluation withDecisions(List<Prediction> predictions, DecisionPolicy policy) {
        Optional<Decided> own = decided(predictions, scores, policy, Intervals.ALL);
        return new Evaluation(scores, articles, paragraphs, scored, leaked, baselines, own);
    }

    /** Returns the counted rows outside the {@code leaked} training articles, or all counted rows if there are no others. */
    public static List<Example> unseen(Corpus corpus, Collection<String> leaked) {
        Set<String> copies = new HashSet<>(leaked);
        List<Example> rows = corpus.counted().stream()
                .filter(row -> !copies.contains(row.article().id()))
                .toList();
        return rows.isEmpty() ? corpus.counted() : rows;
    }

    /**
     * Returns the IDs of near-duplicates of a model's training articles. Standalone texts must be {@linkplain TrainedOn#texts
     * copies}, because short ones are often similar by chance.
     */
    public static List<String> leaked(ParagraphClassifier classifier, Corpus corpus) {
        Map<String, String> manifest = classifier.model().manifest();
        if (corpus.plain()) {
            return TrainedOn.texts(manifest, corpus);
        }
        String sketches = manifest.get(SKETCHES);
        return sketches == null ? List.of() : Sketches.parse(sketches).copies(corpus.articles());
    }

    /** Returns whether the model was trained on every article, which makes the scores optimistically biased. */
    public boolean onTrainingData() {
        return !leaked.isEmpty() && leaked.size() == articles;
    }

    /**
     * Returns one prediction per row, in order. Consecutive rows of an article are classified together.
     *
     * @param labels the order of the probabilities; a label that the classifier lacks gets 0
     */
    public static List<Prediction> predictions(
            ParagraphClassifier classifier, List<String> labels, List<Example> rows) {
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
        Example first = rows.get(0);
        List<Verdict> verdicts = first.configure(classifier).classify(first.article());
        DecisionPolicy policy = classifier.model().policy();
        return rows.stream()
                .map(row -> Prediction.of(row, verdicts.get(row.paragraph()), labels, policy))
                .toList();
    }

    /** Classifies rows like {@link #predictions}, but predicts {@code spam} exactly for the rows that cleaning drops. */
    public static List<Prediction> decisions(ParagraphClassifier classifier, List<String> labels, List<Example> rows) {
        return predictions(classifier, labels, rows).stream()
                .map(row -> row.decided(labels, classifier.model().policy()))
                .toList();
    }

    /**
     * Returns a model's predictions with {@link Prediction#droppable} valid at lower thresholds too. The classifier
     * reports a protective rule only if it changed the decision, so the rows are classified again with a threshold of
     * 0.
     */
    public static List<Prediction> forAnyThreshold(Model model, List<Prediction> predictions) {
        Model dropsAll = model.withPolicy(new DecisionPolicy(model.policy().dropLabel(), 0, 0));
        List<Prediction> atZero =
                predictions(ParagraphClassifier.of(dropsAll), model.labels(), Prediction.examples(predictions));
        List<Prediction> merged = new ArrayList<>();
        for (Prediction row : predictions) {
            boolean dropped = row.decision(model.labels(), model.policy()) == Decision.DROP;
            Decision harshest =
                    dropped ? Decision.DROP : atZero.get(merged.size()).harshest();
            merged.add(new Prediction(row.example(), row.label(), row.probabilities(), row.mildest(), harshest));
        }
        return merged;
    }

    /** Returns the evaluation as JSON, with a stable key order and six decimals. */
    public ObjectNode toJson() {
        ObjectNode json = withRows(ScoresJson.of(scores));
        decided.ifPresent(of -> ScoresJson.add(json.putObject("decisions"), of.policy, of.counts, of.scores));
        ArrayNode copies = json.putObject("leaked").put("count", leaked.size()).putArray("articles");
        leaked.forEach(copies::add);
        ObjectNode rules = json.putObject("baselines");
        baselines.forEach((name, rule) -> rules.set(name, withRows(ScoresJson.of(rule))));
        return json;
    }

    private ObjectNode withRows(ObjectNode json) {
        return json.put("articles", articles).put("paragraphs", paragraphs).put("scored", scored);
    }

    /** Formats JSON with indentation and LF line endings. */
    public static String text(ObjectNode json) {
        return JsonWriter.indented(json);
    }
}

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
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.Sketches;
import org.parasift.train.io.JsonWriter;
import org.parasift.train.io.Site;

/**
 * The scores of a classifier, and of simple rules beside it, on the same labelled rows.
 *
 * @param scores of the classifier
 * @param articles all articles; of a corpus of plain texts, the number of texts
 * @param paragraphs all rows, those that do not count among them
 * @param scored the rows that were scored
 * @param leaked names of articles that are near-copies of articles the model was trained on; they are not scored, unless
 *     all are such copies: then all are scored, and the scores say nothing
 * @param baselines scores of the rules of {@link Baselines} by their names
 * @param decided what the model's thresholds make of the rows; empty of predictions without a model, and of other labels
 *     than spam and one more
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
     * What the model's thresholds make of the rows.
     *
     * @param scores when what is dropped counts as spam and all else as not
     */
    public record Decided(DecisionPolicy policy, Decisions counts, Scores scores) {}

    /** Where a model's manifest keeps the {@link Sketches} of its training articles. */
    public static final String SKETCHES = "data.sketches";

    private static final long SEED = 1;

    public Evaluation {
        leaked = List.copyOf(leaked);
        baselines = Collections.unmodifiableSortedMap(new TreeMap<>(baselines));
    }

    /**
     * From predictions for every row of a corpus that counts, as those of held-out folds.
     *
     * @param labels all labels, sorted; they order the probabilities
     * @param predictions in any order
     */
    public static Evaluation of(List<String> labels, Corpus corpus, List<Prediction> predictions) {
        return of(labels, corpus, predictions, List.of(), Optional.empty(), Intervals.ALL);
    }

    /**
     * Scores out-of-fold predictions and the decisions that follow from them.
     *
     * @param labels all labels, sorted; they order the probabilities
     * @param corpus the labelled data
     * @param predictions the predictions, in any order
     * @param leaked the articles that trained the model
     * @param policy the model's thresholds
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
                policy.flatMap(thresholds -> decided(labels, predictions, scores, thresholds, intervals)));
    }

    private static Optional<Decided> decided(
            List<String> labels,
            List<Prediction> predictions,
            Scores scores,
            DecisionPolicy policy,
            Intervals intervals) {
        List<Prediction> decided =
                predictions.stream().map(row -> row.decided(labels, policy)).toList();
        return Decisions.of(labels, predictions, policy)
                .map(counts -> new Decided(
                        policy,
                        counts,
                        decided.equals(predictions) ? scores : Scores.of(labels, decided, SEED, intervals)));
    }

    /**
     * Of a classifier on all rows of a corpus that count, but for articles it was trained on.
     *
     * @throws InputException if a row has a label that the model does not know
     */
    public static Evaluation of(ParagraphClassifier classifier, Corpus data) {
        return judged(classifier, data).evaluation;
    }

    /** An evaluation with the predictions behind it. */
    public record Judged(Evaluation evaluation, List<Prediction> predictions) {
        public Judged {
            predictions = List.copyOf(predictions);
        }
    }

    /** As {@link #of(ParagraphClassifier, Corpus)}, with the predictions, for they take most of the time. */
    public static Judged judged(ParagraphClassifier classifier, Corpus data) {
        return judged(classifier, data, Intervals.ALL);
    }

    /** The same with some intervals only; {@link #toJson} needs all. */
    public static Judged judged(ParagraphClassifier classifier, Corpus data, Intervals intervals) {
        List<String> labels = classifier.model().labels();
        Corpus corpus = data.spelledLike(labels);
        if (corpus.counted().isEmpty()) {
            throw new InputException(
                    corpus.file(), 0, "no row that counts", "labels, and not all of them unsure; see --label-column");
        }
        corpus.requireLabels(labels, "the model", "");
        List<String> leaked = leaked(classifier, corpus);
        List<Prediction> predictions = predictions(classifier, labels, unseen(corpus, leaked));
        DecisionPolicy policy = classifier.model().policy();
        return new Judged(of(labels, corpus, predictions, leaked, Optional.of(policy), intervals), predictions);
    }

    /** The same rows with other predictions for them, as those that follow from thresholds. */
    public Evaluation with(List<Prediction> predictions) {
        return new Evaluation(
                Scores.of(scores.labels(), predictions, SEED),
                articles,
                paragraphs,
                scored,
                leaked,
                baselines,
                decided);
    }

    /**
     * The rows that are scored: those that count, but for articles a model was trained on; if that leaves none, all.
     *
     * @param leaked names of these articles, see {@link #leaked(ParagraphClassifier, Corpus)}
     */
    public static List<Example> unseen(Corpus corpus, Collection<String> leaked) {
        Set<String> copies = new HashSet<>(leaked);
        List<Example> rows = corpus.counted().stream()
                .filter(row -> !copies.contains(row.article().id()))
                .toList();
        return rows.isEmpty() ? corpus.counted() : rows;
    }

    /**
     * The names of articles that are near-copies of some that a model was trained on: it knows their labels. Texts of their
     * own are not looked up: of short ones too many are equal by right.
     */
    public static List<String> leaked(ParagraphClassifier classifier, Corpus corpus) {
        String sketches = classifier.model().manifest().get(SKETCHES);
        return sketches == null || corpus.plain()
                ? List.of()
                : Sketches.parse(sketches).copies(corpus.articles());
    }

    /** Whether every article is one that the model was trained on, so that the scores say nothing. */
    public boolean onTrainingData() {
        return !leaked.isEmpty() && leaked.size() == articles;
    }

    /**
     * What a classifier says of rows; rows of an article that follow each other are classified together.
     *
     * @param labels order the probabilities; one that the classifier does not have gets 0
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
        List<Verdict> verdicts = classifier
                .forSite(() -> Site.of(Map.of("site", first.site()), "", ""))
                .classify(first.article());
        List<Prediction> predictions = new ArrayList<>(rows.size());
        for (Example row : rows) {
            Verdict verdict = verdicts.get(row.paragraph());
            Double[] probabilities = new Double[labels.size()];
            for (int l = 0; l < probabilities.length; l++) {
                probabilities[l] = verdict.probability(labels.get(l));
            }
            predictions.add(new Prediction(row, verdict.label(), List.of(probabilities)));
        }
        return predictions;
    }

    /** As JSON, keys always in the same order, numbers with six decimals. */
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

    /** JSON as text, indented, with line feeds on every platform. */
    public static String text(ObjectNode json) {
        return JsonWriter.indented(json);
    }
}

package org.parasift.train.internal.report;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.classify.Explanation;
import org.parasift.classify.Model;
import org.parasift.classify.Reason;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.classify.internal.model.ModelDescription;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Prediction;

/**
 * Collects the worst errors and the articles with the most errors, each explained by the model that scored it. Folds
 * are added one at a time, so no model has to be retained, and only paragraphs that can appear in the report are
 * explained.
 */
public final class Findings {
    /** The maximum number of articles shown. */
    static final int ARTICLES = 40;

    /** No article is added after this many paragraphs. */
    static final int PARAGRAPHS = 1500;

    /** The maximum number of errors shown. */
    static final int ERRORS = 20;

    private static final int REASONS = 4;

    /** The rows sampled per fold to estimate feature importance for trees. */
    private static final int SAMPLE = 400;

    private final List<Double> storyKeptBySize = new ArrayList<>();

    private final Map<Example, Prediction> predictions = new LinkedHashMap<>();
    private final Map<Example, Explanation> reasons = new LinkedHashMap<>();
    private final Map<String, Influence> influences = new TreeMap<>();
    private List<String> labels = List.of();
    private long sampled;

    /**
     * The importance of the feature named {@code column}.
     *
     * @param size the mean absolute contribution
     * @param positive the fraction of rows in which the contribution was positive
     */
    record Influence(String column, double size, double positive) {}

    /** Adds the predictions of a fold or a whole evaluation, grouped by article, and the model that made them, if any. */
    public void add(Optional<Model> model, List<Prediction> fold) {
        fold.forEach(prediction -> predictions.put(prediction.example(), prediction));
        model.ifPresent(scorer -> explain(scorer, fold));
    }

    private void explain(Model model, List<Prediction> fold) {
        ArticleClassifier classifier = ArticleClassifier.of(model);
        List<Prediction> decided = fold.stream()
                .map(row -> row.withDecidedLabel(model.labels(), model.policy()))
                .toList();
        List<Example> wanted = Stream.of(
                        worst(decided),
                        worst(fold),
                        articles(decided).stream().flatMap(List::stream).toList())
                .flatMap(List::stream)
                .map(Prediction::example)
                .toList();
        for (List<Example> rows : Example.byArticle(wanted).values()) {
            List<Explanation> all = classifier.score(rows.getFirst().input()).explanations();
            for (Example row : rows) {
                Explanation why = all.get(row.paragraph());
                reasons.put(
                        row,
                        new Explanation(why.verdict(), why.label(), why.output(), why.score(), why.strongest(REASONS)));
            }
        }
        for (int i = 0;
                ModelDescription.trees(ModelImpl.of(model).engine()).isPresent() && i < fold.size();
                i += Math.max(1, fold.size() / SAMPLE)) {
            Example row = fold.get(i).example();
            addInfluences(classifier.score(row.input()).explanation(row.paragraph()));
        }
    }

    private void addInfluences(Explanation why) {
        sampled++;
        for (Reason reason : why.reasons()) {
            if (!reason.feature().equals("bias")) {
                double contribution = reason.contribution();
                Influence one = new Influence(reason.feature(), Math.abs(contribution), contribution > 0 ? 1 : 0);
                influences.merge(
                        one.column, one, (a, b) -> new Influence(a.column, a.size + b.size, a.positive + b.positive));
            }
        }
    }

    /** Returns the most important features of a tree model, or nothing for other models. */
    List<Influence> influences(int limit) {
        return influences.values().stream()
                .map(sum -> new Influence(sum.column, sum.size / sampled, sum.positive / sampled))
                .sorted(Comparator.comparingDouble((Influence mean) -> -mean.size))
                .limit(limit)
                .toList();
    }

    /** Returns the number of rows behind {@link #influences}. */
    long sampled() {
        return sampled;
    }

    /** Returns a copy whose predicted labels follow a rule, such as the thresholds of a policy. */
    Findings relabelled(List<String> labels, UnaryOperator<Prediction> rule) {
        Findings decided = new Findings();
        decided.storyKeptBySize.addAll(storyKeptBySize);
        predictions.forEach((row, prediction) -> decided.predictions.put(row, rule.apply(prediction)));
        decided.reasons.putAll(reasons);
        decided.influences.putAll(influences);
        decided.sampled = sampled;
        decided.labels = labels;
        return decided;
    }

    /** Returns the errors, most confident first. */
    List<Prediction> worst() {
        return worst(predictions.values());
    }

    /** Returns the articles to show, by descending number of errors. */
    List<List<Prediction>> articles() {
        return articles(predictions.values());
    }

    /** Returns the explanation of a row, if one was collected. */
    Optional<Explanation> why(Example row) {
        return Optional.ofNullable(reasons.get(row));
    }

    private List<Prediction> worst(Collection<Prediction> rows) {
        return rows.stream()
                .filter(Prediction::isWrong)
                .sorted(Comparator.comparingDouble((Prediction row) -> -confidence(row)))
                .limit(ERRORS)
                .toList();
    }

    /** Returns the probability of the predicted label, or the highest one before a policy is applied. */
    double confidence(Prediction row) {
        int given = labels.indexOf(row.label());
        return given >= 0 ? row.probabilities().get(given) : Collections.max(row.probabilities());
    }

    /** Counts the misclassified rows. */
    static long errors(List<Prediction> rows) {
        return rows.stream().filter(Prediction::isWrong).count();
    }

    private static List<List<Prediction>> articles(Collection<Prediction> rows) {
        Map<String, List<Prediction>> byArticle = rows.stream()
                .collect(Collectors.groupingBy(
                        row -> row.example().article().id(), LinkedHashMap::new, Collectors.toList()));
        List<List<Prediction>> ranked = new ArrayList<>(byArticle.values());
        ranked.sort(Comparator.comparingLong((List<Prediction> own) -> -errors(own)));
        List<List<Prediction>> chosen = new ArrayList<>();
        int paragraphs = 0;
        for (List<Prediction> own : ranked) {
            if (chosen.size() < ARTICLES && paragraphs < PARAGRAPHS) {
                chosen.add(own);
                paragraphs += own.getFirst().example().article().paragraphs().size();
            }
        }
        return chosen;
    }

    /** Computes a {@link LearningCurve}, and records the on-topic recall of its points for the report. */
    public LearningCurve learningCurve(Corpus corpus, Split split, LearningCurve.Learner learner, long seed) {
        storyKeptBySize.clear();
        return LearningCurve.of(corpus, split, learner, seed, storyKeptBySize::add);
    }

    List<Double> storyKeptBySize() {
        return List.copyOf(storyKeptBySize);
    }
}

package org.parasift.train.internal.finetune;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.data.ArticleLabels;
import org.parasift.train.internal.fit.WordRanking;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.OldTreeModels;
import org.parasift.train.internal.tuning.TopicSetting;

/**
 * Fine-tunes a news model on labelled articles. The network and the calibration stay as they are. A logistic regression
 * learns a {@linkplain org.parasift.classify.internal.model.FineTuning correction} of the spam score, and a second one
 * teaches the remaining labels to the pass for unrelated paragraphs. {@link TopicFit} makes the topic filter
 * follow the labels. The drop threshold is selected to keep as much of the labelled story as the
 * base model does. A fine-tuned network classifies web pages with the built-in markup model, and corrects it.
 *
 * <p>{@link TableTuner} arranges single texts as articles for these steps. They also train a regression that scores texts without an article.
 *
 * <p>{@code Training} does this and also scores the result. Use this class only to run folds of your own:
 *
 * <pre>{@code
 * Model model = new FineTuner(ParagraphClassifier.builtIn().model(), 1).fit(corpus);
 * }</pre>
 *
 * <p>Features are cached per article, so one instance should serve all folds. Thread-safe and deterministic.
 */
public final class FineTuner {
    /** The manifest key that describes what happened to the topic filter. */
    public static final String TOPIC = TopicSetting.KEY;

    /** The manifest key for the number of spam paragraphs that were not learned, because they read like story text. */
    public static final String LEFT_OUT = TuningSteps.LEFT_OUT;

    /** Larger data sets are sampled, by whole articles, down to this number of paragraphs. */
    public static final int MOST_PARAGRAPHS = 40_000;

    private final TuningSteps steps;
    private final long seed;

    /** What a model is fitted for. */
    private sealed interface Purpose {
        record Storage(Consumer<Example> leftOut) implements Purpose {}

        record Scoring() implements Purpose {}

        record Fold(double dropThreshold) implements Purpose {}
    }

    /**
     * Prepares to fine-tune a model, which may itself be fine-tuned. The seed is for sampling large data sets.
     *
     * @throws IllegalArgumentException if the model is not {@linkplain #supports supported}
     */
    public FineTuner(Model start, long seed) {
        OldTreeModels.refuse(start);
        if (!supports(start)) {
            throw new IllegalArgumentException(
                    "fine-tuning requires the built-in model, or one that is derived from it");
        }
        this.steps = new TuningSteps(start);
        this.seed = seed;
    }

    /** Returns whether a model can be fine-tuned, as the built-in model and those derived from it can. */
    public static boolean supports(Model model) {
        return ModelImpl.of(model).engine().canBeFineTuned() && CleaningLabels.applyTo(model);
    }

    /**
     * Fits a model for storage, with its strongest words and self-checks. Its manifest also identifies the base model's
     * training articles, so that evaluations leave them out. The corpus must use the base model's labels, and may be
     * empty.
     *
     * @throws IllegalArgumentException if a row has another label; the other methods that fit do the same
     */
    public Model fit(Corpus corpus) {
        return fit(corpus, leftOut -> {});
    }

    /** Fits a model for storage, and reports each row that {@link #LEFT_OUT} counts. */
    public Model fit(Corpus corpus, Consumer<Example> leftOut) {
        if (corpus.standalone()) {
            return table(corpus).fit(corpus, leftOut);
        }
        List<Example> rows = standard(corpus.counted());
        Model model = fit(rows, new Purpose.Storage(leftOut));
        return steps.stored(WordRanking.addTo(model, rows), corpus);
    }

    /** Analyzes a corpus of single texts, for a model to store and for its folds. */
    public TableTuner table(Corpus corpus) {
        return table(corpus.counted(), true);
    }

    private TableTuner table(List<Example> rows, boolean isForStorage) {
        return new TableTuner(
                steps, sample(standard(rows)).stream().flatMap(List::stream).toList(), seed, isForStorage);
    }

    /**
     * Corrects only the topic filter, for storage. Each standalone text is a whole article. The labels {@code spam} and
     * {@code off-topic} mark off-topic articles, and any other a relevant one.
     */
    public Model fitTopic(Corpus corpus) {
        List<List<Example>> articles = shuffled(ArticleLabels.spelled(corpus).counted()).stream()
                .map(rows -> corpus.standalone() ? WholeArticles.paragraphs(rows.getFirst()) : rows)
                .map(rows -> rows.stream().map(TopicLabels::standard).toList())
                .toList();
        return steps.stored(
                steps.forPages(
                        TuningSteps.start(steps.topicFit.of(steps.topicLabels.of(articles), true), 0), List.of()),
                corpus);
    }

    /**
     * Fits a model for scoring, such as one fold of a cross-validation. Its manifest describes only this fit. The rows
     * may be empty or have only one label.
     */
    public Model fit(List<Example> rows) {
        return steps.labels.named(fit(standard(rows), new Purpose.Scoring()));
    }

    /**
     * Fits one fold of a cross-validation, without analyzing its articles again. It uses the given drop threshold where it
     * would otherwise select one, and teaches the pass for unrelated paragraphs from the base model's analysis.
     */
    public Model fitFold(List<Example> rows, double dropThreshold) {
        return steps.labels.named(fit(standard(rows), new Purpose.Fold(dropThreshold)));
    }

    /** Finds what all fits and folds need in one analysis per article. Call it first; without it, folds need a second one. */
    public void prepareFolds(List<Example> rows) {
        sample(standard(rows)).parallelStream()
                .filter(steps.topicLabels::teachParagraphs)
                .forEach(article -> {
                    steps.inputs.extract(article);
                    steps.inputs.tunable(article);
                });
    }

    /** Fits a model for scoring single texts. The rows may be empty. */
    public Model fitTexts(List<Example> rows) {
        return table(rows, false).fitForScoring();
    }

    /** Gives rows the standard labels. An unknown label is refused, because it would be learned as story. */
    private List<Example> standard(List<Example> rows) {
        List<String> own = steps.labels.names().named(steps.base.labels());
        for (Example row : rows) {
            if (row.isCounted() && !own.contains(row.label())) {
                throw new IllegalArgumentException("label " + Quoting.quote(row.label()) + " in article "
                        + Quoting.quote(row.article().id()) + " (expected " + String.join(" or ", own)
                        + "; for other names, use Training with dropLabels)");
            }
        }
        return steps.labels.standard(rows);
    }

    private Model fit(List<Example> rows, Purpose purpose) {
        List<List<Example>> articles = sample(rows);
        Recurrence recurrence =
                new Recurrence(articles.stream().flatMap(List::stream).toList());
        List<List<Example>> teaching = articles.parallelStream()
                .filter(own -> steps.topicLabels.teachParagraphs(own)
                        && !steps.inputs.extract(own).inputs().isEmpty())
                .toList();
        List<TrainingRow> paragraphs = TuningSteps.trainingRows(
                teaching, teaching.stream().map(steps.inputs::extract).toList(), recurrence);
        Model model = TuningSteps.start(
                steps.topicFit.of(steps.topicLabels.of(shuffled(rows)), purpose instanceof Purpose.Storage),
                paragraphs.size());
        if (paragraphs.isEmpty()) {
            return steps.forPages(model, teaching);
        }
        List<Article> taught =
                teaching.stream().map(own -> own.getFirst().article()).toList();
        int newArticles = taught.size() - steps.known.copies(taught).size();
        CorrectionFit fit = steps.correction(newArticles);
        OptionalDouble dropThreshold =
                purpose instanceof Purpose.Fold(double drop) ? OptionalDouble.of(drop) : OptionalDouble.empty();
        TuningSteps.Corrected corrected = steps.corrected(model, paragraphs, fit, newArticles, dropThreshold);
        // Labelled story can reverse what a table has taught.
        List<String> story =
                TuningSteps.texts(teaching.stream().flatMap(List::stream).toList(), false);
        model = TuningSteps.withTaughtSpam(corrected.model(), List.of(), story);
        UnrelatedFit.Reader reader =
                purpose instanceof Purpose.Fold ? steps.fromBase(corrected) : UnrelatedFit.Reader.of(model);
        Consumer<Example> leftOut = purpose instanceof Purpose.Storage storage ? storage.leftOut : row -> {};
        return steps.forPages(
                TuningSteps.withUnrelatedPass(
                        model, teaching, reader, fit.leftOut(paragraphs), UnrelatedFit.STORY_FLOOR, leftOut),
                teaching);
    }

    /** Returns whether at least half of the articles are in a language that the base model supports. */
    public boolean supportsLanguage(List<Example> rows) {
        List<List<Example>> articles = sample(rows);
        long supported = articles.parallelStream()
                .filter(article -> !steps.inputs.extract(article).inputs().isEmpty())
                .count();
        return 2 * supported >= articles.size();
    }

    /** Groups rows by article, in a seeded order that does not depend on the other articles. */
    private List<List<Example>> shuffled(List<Example> rows) {
        return Example.byArticle(rows).entrySet().stream()
                .sorted(Comparator.comparingLong(article ->
                        new SplittableRandom(31 * seed + article.getKey().hashCode()).nextLong()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Returns the {@link #shuffled} articles, up to the limit. */
    private List<List<Example>> sample(List<Example> rows) {
        List<List<Example>> all = shuffled(rows);
        List<List<Example>> sample = new ArrayList<>();
        for (int a = 0, room = MOST_PARAGRAPHS; a < all.size() && room > 0; a++) {
            List<Example> own = all.get(a);
            sample.add(own.subList(0, Math.min(room, own.size())));
            room -= own.size();
        }
        return sample;
    }
}

package org.parasift.train.internal.finetune;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.internal.fit.WordRanking;

/**
 * Fine-tunes on a table of single texts. {@code FineTuner.table} creates an instance. Thread-safe.
 *
 * <p>The model for storage learns to score single texts, and to clean articles. The model of a fold needs only the first, so
 * one {@link SingleTextFit} serves all of them, and they share whether the topic filter stays on.
 */
public final class TableTuner {
    private final TuningSteps steps;
    private final long seed;
    private final List<Example> texts;

    /** Whether the texts are whole articles, whose labels correct the topic filter. */
    private final boolean correctsTopic;

    private final TopicFit.Result topic;

    /** The texts that teach what boilerplate is, which off-topic articles do not. */
    private final List<Example> teaching;

    private final TableArticles articles;

    /** Empty if there are no texts, or if the model has no network, which the regression for them requires. */
    private final Optional<SingleTexts> singleTexts;

    /** Analyzes texts that have the standard labels and are in random order. */
    TableTuner(TuningSteps steps, List<Example> texts, long seed, boolean isForStorage) {
        this.steps = steps;
        this.seed = seed;
        this.texts = texts;
        this.correctsTopic = steps.base.judgesSubject() && WholeArticles.areMostOf(texts);
        if (correctsTopic) {
            this.topic = steps.topicFit.of(
                    steps.topicLabels.of(
                            texts.stream().map(WholeArticles::paragraphs).toList()),
                    isForStorage);
            this.teaching = texts.stream()
                    .filter(text -> !steps.topicLabels.isOffTopic(WholeArticles.paragraphs(text)))
                    .toList();
        } else {
            this.topic = steps.topicFit.ofParagraphs(texts);
            this.teaching = texts;
        }
        this.articles = new TableArticles(teaching, seed);
        this.singleTexts = texts.isEmpty() || !TuningSteps.hasNetwork(steps.base)
                ? Optional.empty()
                : Optional.of(SingleTexts.of(network(), texts));
    }

    /** Fits the model for storage, and reports each row that {@code FineTuner.LEFT_OUT} counts. The corpus is this table. */
    public Model fit(Corpus corpus, Consumer<Example> leftOut) {
        return fit(corpus, leftOut, singleTextFit(() -> Split.of(corpus, seed)));
    }

    /** Prepares the cross-validation of a split of this table, together with the model for storage. */
    public Folds folds(Split split) {
        return new Folds(split);
    }

    /** The models of a cross-validation. Thread-safe. */
    public final class Folds {
        private final Split split;
        private final Optional<SingleTextFit> regressions;

        private Folds(Split split) {
            this.split = split;
            this.regressions = singleTextFit(() -> split);
        }

        /** Returns a model for scoring the rows of a fold, which it was not fitted to. */
        public Model without(int fold) {
            // Whole articles change the topic filter, and so the scores that the regression reads.
            return correctsTopic || regressions.isEmpty()
                    ? fit(split.train(fold))
                    : steps.labels.named(regressions.get().addTo(network(), fold));
        }

        /** Fits the model for storage, like {@link TableTuner#fit(Corpus, Consumer)}. */
        public Model ofAll(Corpus corpus, Consumer<Example> leftOut) {
            return fit(corpus, leftOut, regressions);
        }
    }

    private Model fit(Corpus corpus, Consumer<Example> leftOut, Optional<SingleTextFit> regressions) {
        List<TrainingRow> paragraphs = paragraphs();
        Model model = start(0);
        if (!texts.isEmpty()) {
            model = corrected(paragraphs);
            model = TuningSteps.withUnrelatedPass(
                    model,
                    articles.rows(),
                    UnrelatedFit.Reader.of(model),
                    correction().leftOut(paragraphs),
                    UnrelatedFit.STORY_FLOOR_OF_TABLE,
                    leftOut);
            model = TuningSteps.withTaughtSpam(
                    steps.forPages(model, articles.rows()),
                    TuningSteps.texts(teaching, true),
                    TuningSteps.texts(teaching, false));
            model = withSingleTexts(model, regressions);
        }
        return steps.stored(WordRanking.addTo(model, teaching), corpus);
    }

    /** Fits a model for scoring to some of the table's rows, which are analyzed again without the others. */
    Model fit(List<Example> part) {
        Set<String> ids = part.stream().map(row -> row.article().id()).collect(Collectors.toSet());
        List<Example> own =
                texts.stream().filter(text -> ids.contains(text.article().id())).toList();
        return new TableTuner(steps, own, seed, false).fitForScoring();
    }

    /** Fits a model without the pass for unrelated paragraphs, strongest words and self-checks. */
    Model fitForScoring() {
        if (texts.isEmpty()) {
            return steps.labels.named(start(0));
        }
        Corpus corpus =
                new Corpus("", "", true, texts.stream().map(Example::article).toList(), texts, new TreeMap<>(), 0);
        return steps.labels.named(
                withSingleTexts(corrected(paragraphs()), singleTextFit(() -> Split.of(corpus, seed))));
    }

    private Optional<SingleTextFit> singleTextFit(Supplier<Split> split) {
        return singleTexts.map(scored -> new SingleTextFit(network(), scored, split.get(), seed));
    }

    /** Scores the texts inside their synthetic articles. */
    private List<TrainingRow> paragraphs() {
        return TuningSteps.trainingRows(
                articles.rows(),
                articles.rows().parallelStream()
                        .map(own -> steps.inputs.extractUncached(own.getFirst()))
                        .toList(),
                new Recurrence(texts));
    }

    private Model start(int rows) {
        return TuningSteps.start(topic, rows).withLabelThresholds(List.of());
    }

    /** The layout of the articles is arbitrary, so they teach only words, and cannot select a threshold. */
    private Model corrected(List<TrainingRow> rows) {
        OptionalDouble drop = OptionalDouble.of(steps.base.policy().drop());
        return steps.corrected(start(texts.size()), rows, correction(), 0, drop).model();
    }

    private CorrectionFit correction() {
        return steps.correctionOfTexts(articles::text);
    }

    /** Returns the model that scores the single texts. */
    private NetworkModel network() {
        return NetworkModel.of(start(texts.size()));
    }

    private static Model withSingleTexts(Model model, Optional<SingleTextFit> regressions) {
        return regressions.map(fit -> fit.addTo(NetworkModel.of(model))).orElse(model);
    }
}

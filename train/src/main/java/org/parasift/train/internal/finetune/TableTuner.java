package org.parasift.train.internal.finetune;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;

/**
 * Fine-tunes on a table of single texts. The final model and all folds share the base model's analysis of the texts,
 * and whether the topic filter stays on. {@code FineTuner.table} creates an instance. Thread-safe.
 *
 * <p>A fold omits the pass for unrelated paragraphs. If the rows are whole articles, each fold analyzes them again,
 * because their labels change the filter.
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
    private final List<TrainingRow> paragraphs;
    private final Optional<SingleTextFit> singleTexts;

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
        this.paragraphs = TuningSteps.trainingRows(
                articles.rows(),
                articles.rows().parallelStream()
                        .map(own -> steps.inputs.extractUncached(own.get(0)))
                        .toList(),
                new Recurrence(texts));
        this.singleTexts = texts.isEmpty() || !TuningSteps.hasNetwork(steps.base)
                ? Optional.empty()
                : Optional.of(new SingleTextFit(start(texts.size()), texts));
    }

    /** Fits the model for storage, and reports each row that {@code FineTuner.LEFT_OUT} counts. The corpus is this table. */
    public Model fit(Corpus corpus, Consumer<Example> leftOut) {
        Model model = start(0);
        if (!texts.isEmpty()) {
            model = corrected(paragraphs, texts.size());
            model = TuningSteps.withUnrelatedPass(
                    model,
                    articles.rows(),
                    UnrelatedFit.Reader.of(model),
                    correction().leftOut(paragraphs),
                    UnrelatedFit.STORY_FLOOR_OF_TABLE,
                    leftOut);
            model = ModelImpl.of(steps.forPages(model, articles.rows()))
                    .withTaughtSpam(TuningSteps.texts(teaching, true), TuningSteps.texts(teaching, false));
            model = withSingleTexts(model, text -> true);
        }
        List<TrainingRow> named = paragraphs.stream()
                .map(row -> new TrainingRow(articles.text(row.label()), row.input(), row.article(), row.recurs()))
                .toList();
        return steps.stored(ModelImpl.of(model).withNames(steps.inputs.names(model, named)), corpus);
    }

    /** Fits a model for scoring to some of the table's rows, such as one fold of a cross-validation. */
    public Model fit(List<Example> part) {
        Set<String> ids = part.stream().map(row -> row.article().id()).collect(Collectors.toSet());
        Predicate<Example> isIncluded = text -> ids.contains(text.article().id());
        if (correctsTopic) {
            // The analysis depends on the filter, which must not know the other rows.
            return new TableTuner(steps, texts.stream().filter(isIncluded).toList(), seed, false)
                    .fitForScoring(text -> true);
        }
        return fitForScoring(isIncluded);
    }

    Model fitForScoring(Predicate<Example> isIncluded) {
        List<Example> own = texts.stream().filter(isIncluded).toList();
        if (own.isEmpty()) {
            return steps.labels.named(start(0));
        }
        Recurrence recurrence = new Recurrence(own);
        List<TrainingRow> rows = paragraphs.stream()
                .filter(row -> isIncluded.test(articles.text(row.label())))
                .map(row -> new TrainingRow(
                        row.label(), row.input(), row.article(), row.recurs() && recurrence.recurs(row.label())))
                .toList();
        return steps.labels.named(withSingleTexts(corrected(rows, own.size()), isIncluded));
    }

    private Model start(int rows) {
        return TuningSteps.start(topic, rows).withLabelThresholds(List.of());
    }

    /** The layout of the articles is arbitrary, so they teach only words, and cannot select a threshold. */
    private Model corrected(List<TrainingRow> rows, int labelled) {
        OptionalDouble drop = OptionalDouble.of(steps.base.policy().drop());
        return steps.corrected(start(labelled), rows, correction(), 0, drop).model();
    }

    private CorrectionFit correction() {
        return steps.correctionOfTexts(articles::text);
    }

    private Model withSingleTexts(Model model, Predicate<Example> isIncluded) {
        return singleTexts.map(fit -> fit.addTo(model, isIncluded)).orElse(model);
    }
}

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
 * Fine-tunes on a table of single texts. The base model analyzes the texts once, for the final model and for all folds. The
 * folds also share whether the topic filter stays on. {@link FineTuner#table} creates an instance. Thread-safe.
 */
public final class TableTuner {
    private final FineTuner tuner;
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
    TableTuner(FineTuner tuner, List<Example> texts, boolean isForStorage) {
        this.tuner = tuner;
        this.texts = texts;
        this.correctsTopic = tuner.base.judgesSubject() && WholeArticles.areMostOf(texts);
        if (correctsTopic) {
            this.topic = tuner.topicFit.of(
                    tuner.topicLabels.of(
                            texts.stream().map(WholeArticles::paragraphs).toList()),
                    isForStorage);
            this.teaching = texts.stream()
                    .filter(text -> !tuner.topicLabels.isOffTopic(WholeArticles.paragraphs(text)))
                    .toList();
        } else {
            this.topic = tuner.topicFit.ofParagraphs(texts);
            this.teaching = texts;
        }
        this.articles = new TableArticles(teaching, tuner.seed);
        this.paragraphs = FineTuner.trainingRows(
                articles.rows(),
                articles.rows().parallelStream()
                        .map(own -> tuner.inputs.extractUncached(own.get(0)))
                        .toList(),
                new Recurrence(texts));
        this.singleTexts = texts.isEmpty() || !FineTuner.hasNetwork(tuner.base)
                ? Optional.empty()
                : Optional.of(new SingleTextFit(start(texts.size()), texts));
    }

    /** Fits the model for storage, and reports each row that {@link FineTuner#LEFT_OUT} counts. The corpus is this table. */
    public Model fit(Corpus corpus, Consumer<Example> leftOut) {
        Model model = start(0);
        if (!texts.isEmpty()) {
            model = FineTuner.withUnrelatedPass(
                    corrected(paragraphs, texts.size()),
                    articles.rows(),
                    correction().leftOut(paragraphs),
                    UnrelatedFit.STORY_FLOOR_OF_TABLE,
                    leftOut);
            model = ModelImpl.of(tuner.forPages(model, articles.rows()))
                    .withTaughtSpam(FineTuner.texts(teaching, true), FineTuner.texts(teaching, false));
            model = withSingleTexts(model, text -> true);
        }
        List<TrainingRow> named = paragraphs.stream()
                .map(row -> new TrainingRow(articles.text(row.label()), row.input(), row.article(), row.recurs()))
                .toList();
        return tuner.stored(ModelImpl.of(model).withNames(tuner.inputs.names(model, named)), corpus);
    }

    /** Fits a model for scoring to some of the table's rows, such as one fold of a cross-validation. */
    public Model fit(List<Example> part) {
        if (correctsTopic) {
            // The analysis depends on the filter, which must not know the other rows.
            return tuner.fitTexts(part);
        }
        Set<String> ids = part.stream().map(row -> row.article().id()).collect(Collectors.toSet());
        return fitForScoring(text -> ids.contains(text.article().id()));
    }

    Model fitForScoring(Predicate<Example> isIncluded) {
        List<Example> own = texts.stream().filter(isIncluded).toList();
        if (own.isEmpty()) {
            return tuner.labels.named(start(0));
        }
        Recurrence recurrence = new Recurrence(own);
        List<TrainingRow> rows = paragraphs.stream()
                .filter(row -> isIncluded.test(articles.text(row.label())))
                .map(row -> new TrainingRow(
                        row.label(), row.input(), row.article(), row.recurs() && recurrence.recurs(row.label())))
                .toList();
        return tuner.labels.named(withSingleTexts(corrected(rows, own.size()), isIncluded));
    }

    private Model start(int rows) {
        return FineTuner.start(topic, rows).withLabelThresholds(List.of());
    }

    /** The layout of the articles is arbitrary, so they teach only words, and cannot select a threshold. */
    private Model corrected(List<TrainingRow> rows, int labelled) {
        OptionalDouble drop = OptionalDouble.of(tuner.base.policy().drop());
        return tuner.corrected(start(labelled), rows, correction(), 0, drop);
    }

    private CorrectionFit correction() {
        return tuner.correction(0);
    }

    private Model withSingleTexts(Model model, Predicate<Example> isIncluded) {
        return singleTexts.map(fit -> fit.addTo(model, isIncluded)).orElse(model);
    }
}

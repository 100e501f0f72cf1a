package org.parasift.train.internal.route;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.Model;
import org.parasift.classify.internal.parts.markup.MarkupModel;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.adapt.SiteAdapter;
import org.parasift.train.internal.data.ArticleLabels;
import org.parasift.train.internal.data.ColumnFeatures;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.fit.TooFewRowsException;
import org.parasift.train.internal.markup.MarkupData;
import org.parasift.train.internal.markup.MarkupTraining;
import org.parasift.train.internal.options.StartingModel;
import org.parasift.train.internal.options.TrainingData;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.internal.topic.OwnTopicModel;
import org.parasift.train.internal.topic.OwnTopicTraining;
import org.parasift.train.internal.topic.TopicExample;
import org.parasift.train.internal.tuning.CleaningLabels;

/**
 * Selects how a model is trained; every command that trains one starts here. For labelled data, the first row that applies
 * wins:
 *
 * <pre>
 * several labels per text                                    MultiLabelRoute
 * a model that stays in Tribuo's format                      TribuoRoute
 * feature columns, or an option that rules out fine-tuning   ScratchRoute
 * two labels, of which one is to be dropped                  fine-tuning
 * spam and either on-topic or geopolitics                    fine-tuning
 * the two labels of a starting model that the user names     fine-tuning
 * on-topic and off-topic, or one, and a starting model       TopicRoute
 * paragraphs that are all story, or whole articles of spam   TopicRoute
 * any other labels                                           ScratchRoute
 * </pre>
 *
 * Fine-tuning is {@code TextTuningRoute} for single texts, and otherwise {@code ArticleTuningRoute}.
 */
public final class Routes {
    /** Fewer rows with a label of their own are a trial with one example per label. */
    private static final int MANY_UNIQUE_LABELS = 10;

    private Routes() {}

    /**
     * Selects the route.
     *
     * @throws IllegalStateException if the options contradict each other
     * @throws InputException if the labels look like ids, or an option asks for fine-tuning but they do not allow it
     */
    public static Route<Outcome> select(TrainingData data, TrainingOptions options) {
        if (!options.anyway()) {
            requireRepeatedLabels(data);
        }
        if (data.multiLabel().isPresent()) {
            return new MultiLabelRoute(data.multiLabel().get(), options);
        }
        Optional<String> forTuning = options.fineTuningOption();
        boolean hasColumns = !ColumnFeatures.names(data.corpus()).isEmpty();
        Optional<String> forScratch = options.scratchOption();
        boolean isFromScratch = forScratch.isPresent() || hasColumns;
        if (forTuning.isPresent() && isFromScratch) {
            throw new IllegalStateException(forTuning.get() + " applies to fine-tuning and cannot be combined with "
                    + forScratch.orElse("feature columns"));
        }
        Corpus corpus = data.corpus();
        boolean labelsArticles =
                ArticleLabels.areOneClass(corpus) || (forTuning.isPresent() && ArticleLabels.nameTopics(corpus));
        if (!labelsArticles || isFromScratch || options.staysInTribuoFormat()) {
            CorpusChecks.trainable(corpus);
        }
        if (options.staysInTribuoFormat()) {
            if (hasColumns) {
                throw CorpusChecks.invalid(
                        corpus,
                        "feature columns with a model in Tribuo's format",
                        "a linear or XGBoost trainer, and the suffix .psm");
            }
            return new TribuoRoute(corpus, options);
        }
        if (isFromScratch) {
            String cause = forScratch.map("the option "::concat).orElse("the feature columns");
            return new ScratchRoute(data, options, Phrase.of("from scratch, because of " + cause));
        }
        Optional<CleaningLabels> pair = CleaningLabels.of(
                        corpus.labels(), options.labels().dropLabels())
                .or(() -> ofStartingModel(corpus, options));
        if (pair.isPresent()) {
            TuningData tuning = new TuningData(corpus, data.columns(), pair.get());
            return corpus.standalone() ? new TextTuningRoute(tuning, options) : new ArticleTuningRoute(tuning, options);
        }
        if (labelsArticles) {
            return new TopicRoute(corpus, options);
        }
        if (forTuning.isPresent()) {
            String found = (corpus.standalone() ? "single texts" : "articles") + " labelled "
                    + String.join(", ", corpus.labels());
            Phrase expected = Phrase.of(
                            "the labels on-topic and spam, which " + forTuning.get() + " requires, or two others and ")
                    .plus(Setting.DROP_LABEL)
                    .plus("; to correct the topic filter, on-topic and off-topic");
            throw CorpusChecks.invalid(corpus, Problem.of(found).expecting(expected));
        }
        Phrase advice = ArticleLabels.nameTopics(corpus) ? ArticleLabels.ADVICE : Phrase.none();
        return new ScratchRoute(
                data,
                options,
                Phrase.of("from scratch, because ").plus(Phrase.clauses("; ", causeOfScratch(corpus), advice)));
    }

    /**
     * Selects the route that adapts a model to a site.
     *
     * @param crawl unlabelled articles of the site
     * @param labelled labelled articles of the site, or {@link Corpus#EMPTY}
     * @param forParagraphs returns the base model as it applies to labels on paragraphs; not called for other labels
     * @throws InputException if the labels do not suit the model
     */
    public static Route<AdaptedModel> site(
            StartingModel base,
            List<? extends ArticleInput> crawl,
            Corpus labelled,
            Supplier<Model> forParagraphs,
            long seed) {
        if (labelled.standalone() && ArticleLabels.nameTopics(labelled)) {
            if (!base.model().judgesSubject()) {
                throw CorpusChecks.withoutFilter(labelled, base.name());
            }
            return new SiteRoute(base.model(), CleaningLabels.of(base.model()), crawl, labelled, seed);
        }
        CorpusChecks.requireArticles(labelled);
        Model start = forParagraphs.get();
        Corpus spelled = labelled.spelledLike(start.labels());
        CorpusChecks.requireLabels(spelled, start.labels(), "the model", CorpusChecks.NAME_SPAM);
        CleaningLabels own = CleaningLabels.of(start);
        // The labelling page writes the standard labels, which must not rename a model.
        CleaningLabels names = own.equals(CleaningLabels.STANDARD) ? CleaningLabels.of(base.model()) : own;
        return new SiteRoute(start, names, crawl, own.standard(spelled), seed);
    }

    /**
     * Returns the route that replaces the topic of a news model. It throws {@link InputException} if the examples are too few.
     *
     * @param source names the files of the examples in that message
     * @param recall the fraction of on-topic articles to aim to keep; by default, the highest that the examples support
     */
    public static Route<OwnTopicModel> ownTopic(
            Model base,
            String topic,
            String source,
            List<TopicExample> examples,
            VectorTable vectors,
            OptionalDouble recall,
            long seed) {
        OwnTopicTraining training = new OwnTopicTraining(base, topic, vectors, recall, seed);
        return _ -> {
            try {
                return training.run(examples);
            } catch (TooFewRowsException e) {
                throw new InputException(source, 0, String.valueOf(e.getMessage()), e);
            }
        };
    }

    /** Returns the route of the labelling page, which passes the same adapter whenever the labels change. */
    public static Route<LabellingRoute.Result> labelling(SiteAdapter site, Corpus labelled, long seed) {
        return new LabellingRoute(site, labelled, seed);
    }

    /** Returns the route that trains a model for web pages on all of the data. */
    public static Route<MarkupModel> markup(MarkupData data, Settings settings) {
        return _ -> new MarkupTraining(data.pages(), settings).fit(_ -> true, data.hashes());
    }

    /** Mentions cleaning only if the data may be meant for it. */
    private static Phrase causeOfScratch(Corpus corpus) {
        if (corpus.labels().size() > 2) {
            return Phrase.of("there are more than two labels");
        }
        boolean mayClean = !corpus.standalone() || corpus.labels().contains(CleaningLabels.STANDARD.spam());
        return mayClean
                ? Phrase.of("no label is marked for removal (see ")
                        .plus(Setting.DROP_LABEL)
                        .plus(")")
                : Phrase.of("the labels are your own");
    }

    /** Rejects a column of ids or of texts, from which nothing can be learned, and which takes very long to train on. */
    private static void requireRepeatedLabels(TrainingData data) {
        List<List<String>> rows = data.labelsByRow();
        Map<String, Long> counts = rows.stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(label -> label, Collectors.counting()));
        long alone = rows.stream()
                .filter(labels ->
                        !labels.isEmpty() && labels.stream().allMatch(label -> counts.getOrDefault(label, 0L) == 1))
                .count();
        if (alone >= MANY_UNIQUE_LABELS && 2 * alone > rows.size()) {
            String found = counts.size() + " labels for " + rows.size() + " rows, as in a column of ids";
            Phrase columns = Phrase.list(Setting.LABEL_COLUMN, Setting.TEXT_COLUMN);
            Phrase remedy = Phrase.of("see ").plus(Phrase.clauses(", or ", columns, Phrase.of(Setting.ANYWAY)));
            throw CorpusChecks.invalid(
                    data.corpus(), Problem.of(found, "several rows per label").withRemedy(remedy));
        }
    }

    private static Optional<CleaningLabels> ofStartingModel(Corpus corpus, TrainingOptions options) {
        return options.fineTuningOption()
                .map(any -> options.start().get().model())
                .filter(model -> model.labels().equals(corpus.labels()))
                .flatMap(model -> CleaningLabels.of(model.labels(), model.dropLabels()));
    }
}

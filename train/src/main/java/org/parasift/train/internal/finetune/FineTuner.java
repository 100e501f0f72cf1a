package org.parasift.train.internal.finetune;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.parts.template.PageTuning;
import org.parasift.io.internal.data.MalformedDataException;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.data.ArticleLabels;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.finetune.BaseInputs.Extracted;
import org.parasift.train.internal.fit.Fitter;
import org.parasift.train.internal.text.Sketches;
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
    public static final String LEFT_OUT = "fineTuning.leftOut";

    /** Larger data sets are sampled, by whole articles, down to this number of paragraphs. */
    public static final int MOST_PARAGRAPHS = 40_000;

    /** The manifest entry that {@link Model#withDropThreshold} adds. */
    private static final String MOVED_THRESHOLD = "topicFilter.dropThreshold";

    private static final String THRESHOLD = "fineTuning.dropThreshold";
    private static final String HASH = "data.sha256.";
    private static final String VERSION = "version.parasift";

    /** The model with the standard labels. */
    final ModelImpl base;

    final CleaningLabels labels;
    final BaseInputs inputs;
    final TopicLabels topicLabels;
    final TopicFit topicFit;
    final long seed;
    private final Sketches known;
    private final WordPenalty penalty;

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
        this.labels = CleaningLabels.of(start);
        this.base = ModelImpl.of(CleaningLabels.STANDARD.named(start));
        this.inputs = new BaseInputs(base);
        this.topicLabels = new TopicLabels(base);
        this.topicFit = new TopicFit(base);
        this.known = Sketches.parse(base.manifest().getOrDefault(TrainedOn.SKETCHES, ""));
        this.penalty = new WordPenalty(base.pipeline().extractor());
        this.seed = seed;
    }

    /** Returns whether a model can be fine-tuned, as the built-in model and those derived from it can. */
    public static boolean supports(Model model) {
        return ModelImpl.of(model).canBeFineTuned() && CleaningLabels.applyTo(model);
    }

    /**
     * Fits a model for storage, with feature names and self-checks. Its manifest also identifies the base model's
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
        Model model = fit(rows, OptionalDouble.empty(), true, leftOut);
        List<List<Example>> articles = sample(rows);
        List<TrainingRow> named =
                trainingRows(articles, articles.stream().map(inputs::extract).toList(), new Recurrence(List.of()));
        return stored(ModelImpl.of(model).withNames(inputs.names(model, named)), corpus);
    }

    /** Analyzes a corpus of single texts, for a model to store and for its folds. */
    public TableTuner table(Corpus corpus) {
        return table(corpus.counted(), true);
    }

    private TableTuner table(List<Example> rows, boolean isForStorage) {
        return new TableTuner(
                this, sample(standard(rows)).stream().flatMap(List::stream).toList(), isForStorage);
    }

    /**
     * Corrects only the topic filter, for storage. Each standalone text is a whole article. The labels {@code spam} and
     * {@code off-topic} mark off-topic articles, and any other a relevant one.
     */
    public Model fitTopic(Corpus corpus) {
        List<List<Example>> articles = shuffled(ArticleLabels.spelled(corpus).counted()).stream()
                .map(rows -> corpus.standalone() ? WholeArticles.paragraphs(rows.get(0)) : rows)
                .map(rows -> rows.stream().map(TopicLabels::standard).toList())
                .toList();
        return stored(forPages(start(topicFit.of(topicLabels.of(articles), true), 0), List.of()), corpus);
    }

    Model stored(Model model, Corpus corpus) {
        SortedMap<String, String> manifest = new TreeMap<>(model.manifest());
        corpus.sha256ByFile().forEach((file, hash) -> manifest.put(HASH + file, hash));
        // The prefixes keep the base model's files and articles apart from new ones with the same names.
        base.manifest().forEach((key, value) -> {
            if (key.startsWith(HASH)) {
                manifest.put(HASH + "base/" + key.substring(HASH.length()), value);
            } else if (!key.equals(TrainedOn.SKETCHES) && !key.equals("recipe") && !key.startsWith("settings.")) {
                manifest.put("base." + key, value);
            }
        });
        String inherited =
                known.toString().lines().map(line -> "base/" + line + "\n").collect(Collectors.joining());
        manifest.put(TrainedOn.SKETCHES, inherited + Sketches.of(corpus.standalone() ? List.of() : corpus.articles()));
        manifest.put("recipe", base.recipe().toString());
        manifest.put(VERSION, Fitter.versions().getOrDefault(VERSION, "unknown"));
        return labels.named(ModelImpl.of(model).withManifest(manifest).withGolden(Fitter.GOLDEN));
    }

    /**
     * Fits a model for scoring, such as one fold of a cross-validation. Its manifest describes only this fit. The rows
     * may be empty or have only one label.
     */
    public Model fit(List<Example> rows) {
        return labels.named(fit(standard(rows), OptionalDouble.empty(), false, leftOut -> {}));
    }

    /** Fits a model for scoring in half the time, with a given drop threshold where it would otherwise select one. */
    public Model fit(List<Example> rows, double dropThreshold) {
        return labels.named(fit(standard(rows), OptionalDouble.of(dropThreshold), false, leftOut -> {}));
    }

    /** Fits a model for scoring single texts. The rows may be empty. */
    public Model fitTexts(List<Example> rows) {
        return table(rows, false).fitForScoring(text -> true);
    }

    /** Gives rows the standard labels. An unknown label is refused, because it would be learned as story. */
    private List<Example> standard(List<Example> rows) {
        List<String> own = labels.names().named(base.labels());
        for (Example row : rows) {
            if (row.isCounted() && !own.contains(row.label())) {
                throw new IllegalArgumentException("label " + MalformedDataException.quote(row.label()) + " in article "
                        + MalformedDataException.quote(row.article().id()) + " (expected " + String.join(" or ", own)
                        + "; for other names, use Training with dropLabels)");
            }
        }
        return labels.standard(rows);
    }

    private Model fit(
            List<Example> rows, OptionalDouble dropThreshold, boolean isForStorage, Consumer<Example> leftOut) {
        List<List<Example>> articles = sample(rows);
        Recurrence recurrence =
                new Recurrence(articles.stream().flatMap(List::stream).toList());
        List<List<Example>> teaching = articles.parallelStream()
                .filter(own -> topicLabels.teachParagraphs(own)
                        && !inputs.extract(own).inputs().isEmpty())
                .toList();
        List<TrainingRow> paragraphs =
                trainingRows(teaching, teaching.stream().map(inputs::extract).toList(), recurrence);
        Model model = start(topicFit.of(topicLabels.of(shuffled(rows)), isForStorage), paragraphs.size());
        if (paragraphs.isEmpty()) {
            return forPages(model, teaching);
        }
        List<Article> taught =
                teaching.stream().map(own -> own.get(0).article()).toList();
        int newArticles = taught.size() - known.copies(taught).size();
        CorrectionFit fit = correction(newArticles);
        Model corrected = corrected(model, paragraphs, fit, newArticles, dropThreshold);
        // Labelled story can reverse what a table has taught.
        List<String> story = texts(teaching.stream().flatMap(List::stream).toList(), false);
        corrected = ModelImpl.of(corrected).withTaughtSpam(List.of(), story);
        return forPages(
                withUnrelatedPass(corrected, teaching, fit.leftOut(paragraphs), UnrelatedFit.STORY_FLOOR, leftOut),
                teaching);
    }

    static List<TrainingRow> trainingRows(
            List<List<Example>> articles, List<Extracted> extracted, Recurrence recurrence) {
        List<TrainingRow> rows = new ArrayList<>();
        for (int a = 0; a < articles.size(); a++) {
            for (Example row : articles.get(a)) {
                TrainingRow.Input input = extracted.get(a).inputs().get(row.paragraph());
                if (input != null) {
                    rows.add(new TrainingRow(row, input, a, TrainingRow.isSpam(row) && recurrence.recurs(row)));
                }
            }
        }
        return rows;
    }

    /** Returns the base model with its new topic filter and the first entries of its new manifest. */
    static Model start(TopicFit.Result topic, int paragraphs) {
        SortedMap<String, String> manifest = new TreeMap<>(topic.model().manifest());
        // Only these entries and the model's options carry over.
        manifest.keySet().retainAll(List.of("subject", THRESHOLD));
        manifest.putAll(topic.manifest());
        manifest.put("fineTuning.paragraphs", Integer.toString(paragraphs));
        return topic.model().withManifest(manifest);
    }

    /** Makes a network use the markup of web pages, and apply the labels to their blocks. */
    Model forPages(Model model, List<List<Example>> articles) {
        if (!hasNetwork(model)) {
            return model;
        }
        List<Example> rows = articles.stream().flatMap(List::stream).toList();
        OptionalDouble forText = hasSelectedThresholds()
                ? OptionalDouble.empty()
                : OptionalDouble.of(model.policy().drop());
        ModelImpl own = ModelImpl.of(model);
        return (own.usesMarkup() ? own : own.withBuiltInMarkup())
                .withNetworkParts(parts -> parts.plus(PageTuning.of(texts(rows, true), texts(rows, false), forText)));
    }

    static List<String> texts(List<Example> rows, boolean ofSpam) {
        return rows.stream()
                .filter(row -> TrainingRow.isSpam(row) == ofSpam)
                .map(Example::text)
                .toList();
    }

    static boolean hasNetwork(Model model) {
        return ModelImpl.of(model).network().isPresent();
    }

    CorrectionFit correction(int newArticles) {
        return new CorrectionFit(newArticles, base.calibration(), penalty);
    }

    /** Adds the correction and its drop threshold to a model. */
    Model corrected(
            Model model, List<TrainingRow> rows, CorrectionFit fit, int newArticles, OptionalDouble dropThreshold) {
        CorrectionFit.Result fitted = fit.of(rows);
        SortedMap<String, String> manifest = new TreeMap<>(model.manifest());
        manifest.putAll(fitted.provenance());
        manifest.put("trainer", "fine-tuning (Tribuo LibLinear logistic regression)");
        double drop = base.policy().drop();
        if (hasSelectedThresholds()) {
            manifest.put(THRESHOLD, "that of the base model");
        } else {
            double lowest = CorrectionFit.lowestThreshold(base.policy(), newArticles);
            drop = dropThreshold.orElseGet(() -> StoryThreshold.select(rows, fit, base.policy(), lowest));
            manifest.put(THRESHOLD, Double.toString(drop));
        }
        Model tuned =
                ModelImpl.of(model).fineTuned(fitted.tuning()).orElseThrow().withManifest(manifest);
        return drop == base.policy().drop() ? tuned : tuned.withDropThreshold(drop);
    }

    /** Teaches a model's pass for unrelated paragraphs, if any, and reports the labels that neither fit has used. */
    static Model withUnrelatedPass(
            Model model,
            List<List<Example>> articles,
            List<Example> uncorrected,
            double storyFloor,
            Consumer<Example> leftOut) {
        Model tuned = model;
        List<Example> unused = uncorrected;
        if (ModelImpl.of(model).removesUnrelated()) {
            UnrelatedFit fit = new UnrelatedFit(model, articles, storyFloor);
            tuned = fit.fit();
            unused = uncorrected.stream().filter(fit::leavesOut).toList();
        }
        unused.forEach(leftOut);
        SortedMap<String, String> manifest = new TreeMap<>(tuned.manifest());
        manifest.put(LEFT_OUT, Integer.toString(unused.size()));
        return tuned.withManifest(manifest);
    }

    /** Returns whether the user tuned or set the base model's thresholds, which then stay as they are. */
    private boolean hasSelectedThresholds() {
        Map<String, String> manifest = base.manifest();
        boolean byFineTuning = Double.toString(base.policy().drop()).equals(manifest.get(THRESHOLD));
        return !byFineTuning
                && manifest.keySet().stream()
                        .anyMatch(key -> key.endsWith("policy.goal") || key.equals(MOVED_THRESHOLD));
    }

    /** Returns whether at least half of the articles are in a language that the base model supports. */
    public boolean supportsLanguage(List<Example> rows) {
        List<List<Example>> articles = sample(rows);
        long supported = articles.parallelStream()
                .filter(article -> !inputs.extract(article).inputs().isEmpty())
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

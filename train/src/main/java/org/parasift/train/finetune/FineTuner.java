package org.parasift.train.finetune;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.FineTuningInputs;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.Verdict;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.FeatureNames;
import org.parasift.features.Page;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sketches;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.fit.Fitter;
import org.parasift.train.internal.tuning.TopicSetting;

/**
 * Fine-tunes a news model on labelled articles. The network or trees and the calibration stay as they are. A logistic regression
 * learns a {@linkplain org.parasift.classify.FineTuning correction} of the spam score, and a second one
 * teaches the remaining labels to the pass for unrelated paragraphs. The topic filter follows the labels: an article whose
 * paragraphs are all labelled spam is off-topic. The drop threshold is selected to keep as much of the labelled story as the
 * base model does.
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

    private static final String SPAM = "spam";

    /** The manifest entry that {@link Model#withDropThreshold} adds. */
    private static final String MOVED_THRESHOLD = "topicFilter.dropThreshold";

    private static final String THRESHOLD = "fineTuning.dropThreshold";
    private static final String HASH = "data.sha256.";
    private static final String VERSION = "version.parasift";
    private static final int NAMED = 200;

    private final Model base;
    private final ParagraphClassifier classifier;
    private final ParagraphClassifier anyTopic;
    private final Sketches known;
    private final WordPenalty penalty;
    private final long seed;
    private final Map<Source, Extracted> cache = new ConcurrentHashMap<>();

    private record Source(Article article, String site, Example.Metadata metadata) {}

    /**
     * The base model's inputs by paragraph, omitting unsupported languages, whether its topic filter drops the
     * article, and the paragraphs that it then drops.
     */
    private record Extracted(
            Map<Integer, TrainingRow.Input> inputs, boolean rejected, Set<Integer> dropped, boolean isEnglish) {}

    /**
     * Prepares to fine-tune a model, which may itself be fine-tuned. The seed is for sampling large data sets.
     *
     * @throws IllegalArgumentException if the model is not {@linkplain #supports supported}
     */
    public FineTuner(Model base, long seed) {
        if (!supports(base)) {
            throw new IllegalArgumentException(
                    "fine-tuning requires a network or a tree model whose second label is spam");
        }
        this.base = base;
        Model withoutTemplates = base.withTemplates(SiteTemplates.NONE); // they would hide the scores to correct
        this.classifier = ParagraphClassifier.of(withoutTemplates);
        this.anyTopic = ParagraphClassifier.of(withoutTemplates.anySubject());
        this.known = Sketches.parse(base.manifest().getOrDefault(Evaluation.SKETCHES, ""));
        this.penalty = new WordPenalty(base.recipe().compile(base.knowledge()));
        this.seed = seed;
    }

    /**
     * Returns whether a model can be fine-tuned: the built-in model, one of the news preset, or one fine-tuned from
     * either.
     */
    public static boolean supports(Model model) {
        return model.canBeFineTuned() && model.labels().get(1).equals(SPAM);
    }

    /**
     * Fits a model for storage, with feature names and self-checks. Its manifest also identifies the base model's
     * training articles, so that evaluations leave them out. The corpus must use the base model's labels, and may be
     * empty.
     */
    public Model fit(Corpus corpus) {
        Model model = fit(corpus.counted());
        SortedMap<String, String> manifest = new TreeMap<>(model.manifest());
        corpus.hashes().forEach((file, hash) -> manifest.put(HASH + file, hash));
        // The prefixes keep the base model's files and articles apart from new ones with the same names.
        base.manifest().forEach((key, value) -> {
            if (key.startsWith(HASH)) {
                manifest.put(HASH + "base/" + key.substring(HASH.length()), value);
            } else if (!key.equals(Evaluation.SKETCHES) && !key.equals("recipe") && !key.startsWith("settings.")) {
                manifest.put("base." + key, value);
            }
        });
        String inherited =
                known.toString().lines().map(line -> "base/" + line + "\n").collect(Collectors.joining());
        manifest.put(Evaluation.SKETCHES, inherited + Sketches.of(corpus.articles()));
        manifest.put("recipe", base.recipe().toString());
        manifest.put(VERSION, Fitter.versions().getOrDefault(VERSION, "unknown"));
        return model.withManifest(manifest)
                .withNames(names(model, sample(corpus.counted())))
                .withGolden(Fitter.GOLDEN);
    }

    /**
     * Fits a model for scoring, such as one fold of a cross-validation. Its manifest describes only this fit. The rows
     * may be empty or have only one label.
     */
    public Model fit(List<Example> rows) {
        return fit(rows, OptionalDouble.empty());
    }

    /** Fits a model for scoring in half the time, with a given drop threshold where it would otherwise select one. */
    public Model fit(List<Example> rows, double dropThreshold) {
        return fit(rows, OptionalDouble.of(dropThreshold));
    }

    private Model fit(List<Example> rows, OptionalDouble dropThreshold) {
        List<List<Example>> articles = sample(rows);
        List<Extracted> extracted = articles.parallelStream().map(this::extract).toList();
        Recurrence recurrence = new Recurrence(articles.stream()
                .flatMap(List::stream)
                .filter(TrainingRow::isSpam)
                .toList());
        List<TopicFit.Labelled> topics = new ArrayList<>();
        List<TrainingRow> paragraphs = new ArrayList<>();
        List<List<Example>> teaching = new ArrayList<>();
        for (int a = 0; a < articles.size(); a++) {
            List<Example> own = articles.get(a);
            Extracted article = extracted.get(a);
            if (article.inputs().isEmpty()) {
                continue;
            }
            Optional<TopicFit.Labelled> topic = topicOf(own, article);
            topic.ifPresent(topics::add);
            // The prose of an off-topic article must not teach that prose is boilerplate.
            if (topic.filter(TopicFit.Labelled::onTopic).isPresent() || !base.judgesSubject() || isMinority(own)) {
                for (Example row : own) {
                    TrainingRow.Input input = article.inputs().get(row.paragraph());
                    if (input != null) {
                        boolean recurs = TrainingRow.isSpam(row) && recurrence.recurs(row);
                        paragraphs.add(new TrainingRow(row, input, teaching.size(), recurs));
                    }
                }
                teaching.add(own);
            }
        }
        TopicFit topic = TopicFit.of(base, topics);
        SortedMap<String, String> manifest = new TreeMap<>(topic.model().manifest());
        // Only these entries and the model's options carry over.
        manifest.keySet().retainAll(List.of("subject", THRESHOLD));
        manifest.put(TOPIC, topic.description());
        manifest.put("fineTuning.paragraphs", Integer.toString(paragraphs.size()));
        Model model = topic.model().withManifest(manifest);
        if (paragraphs.isEmpty()) {
            return model;
        }
        List<Article> taught =
                teaching.stream().map(own -> own.get(0).article()).toList();
        int newArticles = taught.size() - known.copies(taught).size();
        CorrectionFit fit = new CorrectionFit(newArticles, base.calibration(), penalty);
        Model corrected = corrected(model, paragraphs, fit, newArticles, dropThreshold);
        return withUnrelatedPass(corrected, teaching, fit.leftOut(paragraphs));
    }

    /** Returns what the labels of an article say about its topic, if anything. */
    private static Optional<TopicFit.Labelled> topicOf(List<Example> rows, Extracted extracted) {
        Article article = rows.get(0).article();
        List<Example> kept =
                rows.stream().filter(row -> !TrainingRow.isSpam(row)).toList();
        // Keeping a paragraph that the filter spares, such as one in another language, does not contradict it.
        boolean onTopic = kept.stream()
                .anyMatch(row -> !extracted.rejected() || extracted.dropped().contains(row.paragraph()));
        // If only the spam is labelled, the other paragraphs may be a story, so the topic is unknown.
        boolean offTopic = kept.isEmpty() && rows.size() == article.paragraphs().size();
        return onTopic || offTopic
                ? Optional.of(new TopicFit.Labelled(article, onTopic, extracted.rejected(), extracted.isEnglish()))
                : Optional.empty();
    }

    /** Adds the correction and its drop threshold to a model. */
    private Model corrected(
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
        Model tuned = model.fineTuned(fitted.tuning()).withManifest(manifest);
        return drop == base.policy().drop() ? tuned : tuned.withDropThreshold(drop);
    }

    /** Teaches a model's pass for unrelated paragraphs, if any, and counts the labels that neither fit has used. */
    private static Model withUnrelatedPass(Model model, List<List<Example>> articles, List<Example> leftOut) {
        Model tuned = model;
        long unused = leftOut.size();
        if (model.removesUnrelated()) {
            UnrelatedFit fit = new UnrelatedFit(model, articles);
            tuned = fit.fit();
            unused = leftOut.stream().filter(fit::leavesOut).count();
        }
        SortedMap<String, String> manifest = new TreeMap<>(tuned.manifest());
        manifest.put(LEFT_OUT, Long.toString(unused));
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

    /** Returns whether rows make up less than half of their article, so that the rest can be its story. */
    private static boolean isMinority(List<Example> rows) {
        return 2 * rows.stream().mapToLong(row -> row.text().length()).sum()
                < rows.get(0).article().text().length();
    }

    /** Returns whether at least half of the articles are in a language that the base model supports. */
    public boolean supportsLanguage(List<Example> rows) {
        List<List<Example>> articles = sample(rows);
        long supported = articles.parallelStream()
                .filter(article -> !extract(article).inputs().isEmpty())
                .count();
        return 2 * supported >= articles.size();
    }

    /** Groups rows by article, in a seeded order that does not depend on the other articles, up to the limit. */
    private List<List<Example>> sample(List<Example> rows) {
        List<Map.Entry<String, List<Example>>> all =
                new ArrayList<>(Example.byArticle(rows).entrySet());
        all.sort(Comparator.comparingLong(
                article -> new SplittableRandom(31 * seed + article.getKey().hashCode()).nextLong()));
        List<List<Example>> sample = new ArrayList<>();
        for (int a = 0, room = MOST_PARAGRAPHS; a < all.size() && room > 0; a++) {
            List<Example> own = all.get(a).getValue();
            sample.add(own.subList(0, Math.min(room, own.size())));
            room -= own.size();
        }
        return sample;
    }

    private Extracted extract(List<Example> article) {
        Example first = article.get(0);
        Source source = new Source(first.article(), first.site(), first.metadata());
        return cache.computeIfAbsent(source, absent -> extract(first));
    }

    private Extracted extract(Example first) {
        Map<Integer, TrainingRow.Input> inputs = new HashMap<>();
        FineTuningInputs.extract(first.configure(anyTopic), first.article(), (paragraph, score, features, sparse) -> {
            long[] keys =
                    IntStream.range(0, features.size()).mapToLong(features::key).toArray();
            float[] values = new float[sparse];
            for (int i = 0; i < sparse; i++) {
                values[i] = features.value(i);
            }
            inputs.put(paragraph, new TrainingRow.Input(score, keys, values));
        });
        List<Verdict> verdicts =
                base.judgesSubject() ? first.configure(classifier).classify(first.article()) : List.of();
        List<Verdict> dropped = verdicts.stream()
                .filter(verdict -> verdict.decision() == Decision.DROP)
                .toList();
        return new Extracted(
                inputs,
                dropped.stream().anyMatch(verdict -> verdict.basis() == Basis.SUBJECT),
                dropped.stream().map(verdict -> verdict.paragraph().index()).collect(Collectors.toSet()),
                !base.judgesSubject() || classifier.language(first.article()).equals("en"));
    }

    /** Finds readable names for the highest-weighted features. */
    private Map<Long, String> names(Model model, List<List<Example>> articles) {
        Set<Long> wanted = IntStream.range(0, model.size())
                .boxed()
                .sorted(Comparator.comparingDouble(row -> -Math.abs(model.weight(row, 1))))
                .limit(NAMED)
                .map(model::key)
                .collect(Collectors.toCollection(HashSet::new));
        Map<Long, String> names = new TreeMap<>(base.names());
        names.keySet().retainAll(wanted);
        wanted.removeAll(names.keySet());
        FeatureExtractor extractor = base.recipe().compile(base.knowledge());
        Page page = new Page();
        for (List<Example> article : articles) {
            page.open(article.get(0).article(), extractor.tokenizer());
            Map<Integer, TrainingRow.Input> inputs = extract(article).inputs();
            for (Example row : article) {
                TrainingRow.Input input = inputs.get(row.paragraph());
                if (input != null && Arrays.stream(input.keys()).anyMatch(wanted::contains)) {
                    FeatureNames found = new FeatureNames();
                    extractor.extract(page, row.paragraph(), found);
                    found.byKey().forEach((key, name) -> {
                        if (wanted.remove(key)) {
                            names.put(key, name);
                        }
                    });
                }
            }
        }
        return names;
    }
}

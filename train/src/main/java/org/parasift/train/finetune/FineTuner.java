package org.parasift.train.finetune;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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

/**
 * Fine-tunes a news model on labelled articles. The network or trees and the calibration stay as they are. A logistic regression
 * learns a {@linkplain org.parasift.classify.FineTuning correction} of the spam score, and the topic filter follows the labels: an article whose
 * paragraphs are all labelled spam is off-topic.
 *
 * <pre>{@code
 * Model model = new FineTuner(ParagraphClassifier.builtIn().model(), 1).fit(corpus);
 * }</pre>
 *
 * <p>Features are cached per article, so one instance should serve all folds. Thread-safe and deterministic.
 */
public final class FineTuner {
    /** The manifest key that describes what happened to the topic filter. */
    public static final String TOPIC = "fineTuning.topic";

    /** Larger data sets are sampled, by whole articles, down to this number of paragraphs. */
    public static final int MOST_PARAGRAPHS = 40_000;

    private static final String SPAM = "spam";

    /** The manifest entry that {@link Model#withDropThreshold} adds. */
    private static final String MOVED_THRESHOLD = "topicFilter.dropThreshold";

    private static final String HASH = "data.sha256.";
    private static final String VERSION = "version.parasift";
    private static final int NAMED = 200;

    private final Model base;
    private final ParagraphClassifier classifier;
    private final ParagraphClassifier anyTopic;
    private final Sketches known;
    private final long seed;
    private final Map<Source, Extracted> cache = new ConcurrentHashMap<>();

    private record Source(Article article, String site, Example.Metadata metadata) {}

    /**
     * The base model's inputs by paragraph, omitting unsupported languages, whether its topic filter drops the
     * article, and the paragraphs that it then drops.
     */
    private record Extracted(Map<Integer, TrainingRow.Input> inputs, boolean rejected, Set<Integer> dropped) {}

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
        List<List<Example>> articles = sample(rows);
        List<Extracted> extracted = articles.parallelStream().map(this::extract).toList();
        List<TopicFit.Labelled> topics = new ArrayList<>();
        List<TrainingRow> paragraphs = new ArrayList<>();
        List<Article> teaching = new ArrayList<>();
        for (int a = 0; a < articles.size(); a++) {
            List<Example> own = articles.get(a);
            Extracted article = extracted.get(a);
            if (article.inputs().isEmpty()) {
                continue;
            }
            List<Example> kept =
                    own.stream().filter(row -> !row.label().equals(SPAM)).toList();
            // Keeping a paragraph that the filter spares, such as one in another language, does not contradict it.
            boolean onTopic = kept.stream()
                    .anyMatch(row -> !article.rejected() || article.dropped().contains(row.paragraph()));
            // If only the spam is labelled, the other paragraphs may be a story, so the topic is unknown.
            boolean offTopic = kept.isEmpty()
                    && own.size() == own.get(0).article().paragraphs().size();
            if (onTopic || offTopic) {
                topics.add(new TopicFit.Labelled(own.get(0).article(), onTopic, article.rejected()));
            }
            // The prose of an off-topic article must not teach that prose is boilerplate.
            if (onTopic || !base.judgesSubject() || isMinority(own)) {
                teaching.add(own.get(0).article());
                for (Example row : own) {
                    TrainingRow.Input input = article.inputs().get(row.paragraph());
                    if (input != null) {
                        paragraphs.add(new TrainingRow(input, row.label().equals(SPAM)));
                    }
                }
            }
        }
        TopicFit topic = TopicFit.of(base, topics);
        Model model = topic.model();
        SortedMap<String, String> manifest = new TreeMap<>(model.manifest());
        // Only this entry and the model's options carry over.
        manifest.keySet().retainAll(List.of("subject"));
        manifest.put(TOPIC, topic.description());
        manifest.put("fineTuning.paragraphs", Integer.toString(paragraphs.size()));
        if (!paragraphs.isEmpty()) {
            int newArticles = teaching.size() - known.copies(teaching).size();
            CorrectionFit.Result fitted = CorrectionFit.of(paragraphs, newArticles, base.calibration());
            model = model.fineTuned(fitted.tuning());
            if (!hasSelectedThresholds()) {
                model = model.with(CorrectionFit.policy(base.policy(), newArticles));
            }
            manifest.putAll(fitted.provenance());
            manifest.put("trainer", "fine-tuning (Tribuo LibLinear logistic regression)");
        }
        return model.withManifest(manifest);
    }

    /** Returns whether the user tuned or set the base model's thresholds, which then stay as they are. */
    private boolean hasSelectedThresholds() {
        return base.manifest().keySet().stream()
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
                dropped.stream().map(verdict -> verdict.paragraph().index()).collect(Collectors.toSet()));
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

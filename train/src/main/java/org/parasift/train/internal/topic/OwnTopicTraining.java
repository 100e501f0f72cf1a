package org.parasift.train.internal.topic;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.TopicModel;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.internal.eval.CrossValidator;
import org.parasift.train.internal.finetune.FineTuner;
import org.parasift.train.internal.fit.Fitter;
import org.parasift.train.internal.fit.TooFewRowsException;
import org.parasift.train.internal.metrics.Binomial;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.internal.text.Hashes;

/**
 * Replaces the topic of a news model with a user's own; this is {@code parasift train-topic}. It removes the boilerplate of the
 * examples, cross-validates a topic model on their stories, and sets the threshold from the held-out probabilities.
 *
 * @param base the news model that removes boilerplate; see {@link Model#usesMarkup} for web pages
 * @param name the name of the topic
 * @param vectors the pretrained vectors
 * @param recall the fraction of on-topic articles that the threshold aims to keep, between 0 and 1
 * @param seed the random seed
 */
public record OwnTopicTraining(Model base, String name, VectorTable vectors, double recall, long seed) {
    /** The number of folds, and so the minimum number of distinct articles of each class. */
    private static final int FOLDS = 5;

    private static final int ENOUGH_ARTICLES = 20;

    /** An article that is more probably on-topic than not is neither dropped nor marked for review. */
    private static final double EVEN = 0.5;

    private static final double CERTAIN = 1e-9;
    private static final String ON_TOPIC = "on-topic";
    private static final String OFF_TOPIC = "off-topic";

    public OwnTopicTraining {
        if (!(recall > 0 && recall < 1)) {
            throw new IllegalArgumentException("recall " + recall + " (expected between 0 and 1)");
        }
    }

    /**
     * The model and its cross-validation. Each fold is scored with a threshold selected on the other folds.
     *
     * @param model the complete model
     * @param onTopic the number of on-topic articles
     * @param kept the number of those that were kept when held out
     * @param offTopic the number of off-topic articles
     * @param dropped the number of those that were dropped when held out
     * @param warnings caveats about the data and the scores
     */
    public record Result(Model model, int onTopic, int kept, int offTopic, int dropped, List<String> warnings) {
        public Result {
            warnings = List.copyOf(warnings);
        }
    }

    /** A held-out article; it has no probability if its language is not checked. */
    private record Scored(int fold, boolean onTopic, OptionalDouble probability) {}

    /** Trains the model; throws {@link TooFewRowsException} if a class has fewer than {@value #FOLDS} distinct articles. */
    public Result run(List<TopicExample> examples) {
        ParagraphClassifier boilerplate = ParagraphClassifier.of(base);
        List<TopicArticle> stories = IntStream.range(0, examples.size())
                .parallel()
                .mapToObj(i -> story(boilerplate, i, examples.get(i)))
                .toList();
        Split split = split(stories);
        String language = MainLanguage.of(stories, base);
        List<Scored> scored = new ArrayList<>();
        CrossValidator.DEFAULT
                .map(split.folds(), fold -> score(split, fold, stories, examples, language))
                .forEach(scored::addAll);
        double[] thresholds = IntStream.range(0, split.folds())
                .mapToDouble(fold -> threshold(scored, fold))
                .toArray();
        Predicate<Scored> drops = article -> article.probability.orElse(1) < thresholds[article.fold];
        int onTopic = count(scored, Scored::onTopic);
        int kept = count(scored, drops.negate().and(Scored::onTopic));
        int offTopic = scored.size() - onTopic;
        int dropped = count(scored, drops.and(article -> !article.onTopic));

        SortedMap<String, String> manifest = new TreeMap<>(base.manifest());
        manifest.keySet().removeIf(key -> key.startsWith("topic.") || key.equals(FineTuner.TOPIC));
        manifest.put("topic.name", name);
        manifest.put("topic.heldOut.kept", kept + " of " + onTopic);
        manifest.put("topic.heldOut.dropped", dropped + " of " + offTopic);
        manifest.put("topic.recall", Double.toString(recall));
        manifest.put("topic.seed", Long.toString(seed));
        manifest.put("topic.vectors", vectors.name());
        String listing = stories.stream()
                .map(story -> story.label() + " " + sha256(story.title() + story.text()))
                .collect(Collectors.joining("\n"));
        manifest.put("topic.sha256", sha256(listing));
        TopicModel topic =
                TopicTraining.fit(name, stories, language, vectors, seed).withThresholds(threshold(scored, -1), EVEN);
        Model model =
                ModelImpl.of(base).withManifest(manifest).withNewsTopic(topic).withGolden(Fitter.GOLDEN);
        List<String> warnings = new ArrayList<>(languageWarning(topic).stream().toList());
        if (!topic.languages().isEmpty()) {
            warnings.addAll(warnings(scored, onTopic, kept, dropped));
        }
        return new Result(model, onTopic, kept, offTopic, dropped, warnings);
    }

    /** Removes the lines of boilerplate, which would teach the site instead of the topic. The filter also reads whole lines. */
    private static TopicArticle story(ParagraphClassifier classifier, int index, TopicExample example) {
        String story = ArticleCleaner.of(classifier)
                .anyTopic()
                .wholeLines()
                .clean(example.input())
                .text();
        TopicLabel label = example.onTopic() ? TopicLabel.GEOPOLITICS : TopicLabel.OTHER;
        String text = story.isBlank() ? example.article().text() : story;
        return new TopicArticle(Integer.toString(index), "", "", example.title(), text, label, 1);
    }

    /** Creates stratified folds in which near-duplicate stories stay together. */
    private Split split(List<TopicArticle> stories) {
        List<Example> rows = new ArrayList<>();
        for (TopicArticle story : stories) {
            String label = story.label() == TopicLabel.OTHER ? OFF_TOPIC : ON_TOPIC;
            rows.add(Example.ofText(story.id(), ParagraphSplitter.trim(story.text()), label, ""));
        }
        List<Article> articles = rows.stream().map(Example::article).toList();
        Split split = Split.byText(new Corpus(name, name, true, articles, rows, new TreeMap<>(), 0), FOLDS, seed);
        for (String label : List.of(ON_TOPIC, OFF_TOPIC)) {
            int folds = count(
                    split.parts(),
                    fold -> fold.stream().anyMatch(row -> row.label().equals(label)));
            if (folds < FOLDS) {
                throw new TooFewRowsException("too few distinct " + label + " articles: " + folds
                        + " (expected at least " + FOLDS + ", and better " + ENOUGH_ARTICLES + ")");
            }
        }
        return split;
    }

    private List<Scored> score(
            Split split, int fold, List<TopicArticle> stories, List<TopicExample> examples, String language) {
        TopicModel model = TopicTraining.fit(name, select(stories, split.train(fold)), language, vectors, seed);
        ArticleClassifier classifier = ArticleClassifier.of(ModelImpl.of(base).withNewsTopic(model));
        List<Scored> scored = new ArrayList<>();
        for (TopicExample example : select(examples, split.test(fold))) {
            Topic topic = classifier.score(example.input()).topic().orElseThrow();
            scored.add(new Scored(fold, example.onTopic(), topic.probability()));
        }
        return scored;
    }

    /**
     * Estimates the quantile of on-topic probabilities that gives the recall. Twenty articles cannot show a 1% quantile, so it
     * comes from a logistic distribution fitted to their log-odds, or from the articles themselves if that is lower.
     */
    private double threshold(List<Scored> scored, int withoutFold) {
        double[] logits = scored.stream()
                .filter(article -> article.onTopic && article.fold != withoutFold)
                .flatMapToDouble(article -> article.probability.stream())
                .map(OwnTopicTraining::logit)
                .sorted()
                .toArray();
        int n = logits.length;
        if (n < 2) {
            return 0;
        }
        double mean = Arrays.stream(logits).sum() / n;
        double variance =
                Arrays.stream(logits).map(x -> (x - mean) * (x - mean)).sum() / (n - 1);
        double fitted = mean - logit(recall) * Math.sqrt(3 * variance * (1 + 1.0 / n)) / Math.PI;
        double quantile = Math.min(fitted, logits[(int) ((1 - recall) * n)]);
        double threshold = Math.min(EVEN, 1 / (1 + StrictMath.exp(-quantile)));
        return Math.floor(threshold * 10_000) / 10_000;
    }

    /** Warns if the model does not check all of {@code topic.languages}. */
    private Optional<String> languageWarning(TopicModel topic) {
        List<String> checked = topic.languages();
        if (checked.isEmpty()) {
            return Optional.of("the language of the examples was not identified, so the filter checks no article;"
                    + " all are kept as not-checked.");
        }
        List<String> missing = new ArrayList<>(Settings.defaults().list("topic.languages"));
        missing.removeAll(checked);
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        String which = checked.size() == 1 ? "any language but " + checked.get(0) : String.join(", ", missing);
        String cause = vectors.name().equals(VectorTable.BUILT_IN)
                ? "the topic could not be shown to transfer reliably"
                : "the transfer of these vectors cannot be measured";
        return Optional.of("articles in " + which + " are kept as not-checked, because " + cause + ".");
    }

    private List<String> warnings(List<Scored> scored, int onTopic, int kept, int dropped) {
        List<String> warnings = new ArrayList<>();
        int offTopic = scored.size() - onTopic;
        if (Math.min(onTopic, offTopic) < ENOUGH_ARTICLES) {
            warnings.add(onTopic + " on-topic and " + offTopic
                    + " off-topic articles are too few for a reliable filter; label at least " + ENOUGH_ARTICLES
                    + " of each.");
        }
        if (Binomial.upperBound(kept, onTopic, 0.95) < recall) {
            warnings.add("the held-out recall is clearly below its target; check the labels, or raise --recall.");
        }
        if (2 * dropped < offTopic) {
            warnings.add(
                    "the filter keeps most off-topic articles; add examples, check the labels, or lower --recall.");
        }
        int unchecked = count(scored, article -> article.probability.isEmpty());
        if (unchecked > 0) {
            warnings.add(
                    unchecked
                            + " of the articles are too short or in a language that the filter does not check; such articles are always kept.");
        }
        return warnings;
    }

    /** Looks up the items whose indexes are the article IDs of rows. */
    private static <T> List<T> select(List<T> items, List<Example> rows) {
        return rows.stream()
                .map(row -> items.get(Integer.parseInt(row.article().id())))
                .toList();
    }

    private static String sha256(String text) {
        return Hashes.sha256(text.getBytes(StandardCharsets.UTF_8));
    }

    private static <T> int count(List<T> items, Predicate<T> test) {
        return (int) items.stream().filter(test).count();
    }

    private static double logit(double probability) {
        double p = Math.min(1 - CERTAIN, Math.max(CERTAIN, probability));
        return StrictMath.log(p / (1 - p));
    }
}

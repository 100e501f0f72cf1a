package org.parasift.train.internal.topic;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.model.SelfChecks;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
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
import org.parasift.train.internal.text.Clusters;
import org.parasift.train.internal.text.Hashes;
import org.parasift.train.internal.topic.HeldOutTopics.Scored;

/**
 * Replaces the topic of a news model with a user's own; this is {@code parasift train-topic}. It removes the boilerplate of the
 * examples, cross-validates a topic model on their stories, and sets the threshold from the held-out probabilities.
 *
 * @param base the news model that removes boilerplate
 * @param name the name of the topic
 * @param vectors the pretrained vectors
 * @param recall the fraction of on-topic articles that the threshold aims to keep, between 0 and 1; by default, the
 *     highest that the examples support
 * @param seed the random seed
 */
public record OwnTopicTraining(Model base, String name, VectorTable vectors, OptionalDouble recall, long seed) {
    /** The number of folds, and so the minimum number of distinct articles of each class. */
    private static final int FOLDS = 5;

    private static final int ENOUGH_ARTICLES = 20;

    private static final String ON_TOPIC = "on-topic";
    private static final String OFF_TOPIC = "off-topic";

    public OwnTopicTraining {
        if (recall.isPresent() && !(recall.getAsDouble() > 0 && recall.getAsDouble() < 1)) {
            throw new IllegalArgumentException("recall " + recall.getAsDouble() + " (expected between 0 and 1)");
        }
    }

    /** Trains the model; throws {@link TooFewRowsException} if a class has fewer than {@value #FOLDS} distinct articles. */
    public OwnTopicModel run(List<TopicExample> examples) {
        ParagraphClassifier boilerplate = ParagraphClassifier.of(base);
        List<TopicArticle> stories = IntStream.range(0, examples.size())
                .parallel()
                .mapToObj(i -> story(boilerplate, i, examples.get(i)))
                .toList();
        Corpus corpus = corpus(stories);
        Split split = split(corpus);
        int[] clusters = Clusters.of(corpus.articles(), true);
        String language = MainLanguage.of(stories, base);
        List<Scored> scored = new ArrayList<>();
        CrossValidator.DEFAULT
                .map(split.folds(), fold -> {
                    TopicModel model =
                            TopicTraining.fit(name, select(stories, split.train(fold)), language, vectors, seed);
                    return score(model, fold, split.test(fold), examples, clusters);
                })
                .forEach(scored::addAll);
        HeldOutTopics heldOut = new HeldOutTopics(scored, split.folds());
        OperatingPoint selected = heldOut.at(recall.orElseGet(heldOut::defaultRecall));
        int onTopic = heldOut.articles(true);
        int offTopic = heldOut.articles(false);

        SortedMap<String, String> manifest = new TreeMap<>(base.manifest());
        manifest.keySet().removeIf(key -> key.startsWith("topic.") || key.equals(FineTuner.TOPIC));
        manifest.put("topic.name", name);
        manifest.put("topic.heldOut.kept", (onTopic - selected.lost()) + " of " + onTopic);
        manifest.put("topic.heldOut.dropped", (offTopic - selected.offTopicKept()) + " of " + offTopic);
        manifest.put("topic.recall", Double.toString(selected.recall()));
        manifest.put("topic.seed", Long.toString(seed));
        manifest.put("topic.vectors", vectors.name());
        String listing = stories.stream()
                .map(story -> story.label() + " " + sha256(story.title() + story.text()))
                .collect(Collectors.joining("\n"));
        manifest.put("topic.sha256", sha256(listing));
        TopicModel topic = TopicTraining.fit(name, stories, language, vectors, seed)
                .withThresholds(selected.threshold(), RecallThreshold.EVEN);
        Model model =
                SelfChecks.record(NewsModel.of(base.withManifest(manifest)).withTopic(topic), Fitter.GOLDEN);
        List<Problem> warnings =
                new ArrayList<>(languageWarning(topic).map(Problem::of).stream().toList());
        if (!topic.languages().isEmpty()) {
            warnings.addAll(warnings(heldOut, selected));
        }
        return new OwnTopicModel(
                model, onTopic, offTopic, heldOut.support(), selected, heldOut.around(selected), warnings);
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

    /** Returns one row per story, with its index as the article ID. */
    private Corpus corpus(List<TopicArticle> stories) {
        List<Example> rows = new ArrayList<>();
        for (TopicArticle story : stories) {
            String label = story.label() == TopicLabel.OTHER ? OFF_TOPIC : ON_TOPIC;
            rows.add(Example.ofText(story.id(), ParagraphSplitter.trim(story.text()), label, ""));
        }
        List<Article> articles = rows.stream().map(Example::article).toList();
        return new Corpus(name, name, true, articles, rows, new TreeMap<>(), 0);
    }

    /** Creates stratified folds in which near-duplicate stories stay together. */
    private Split split(Corpus corpus) {
        Split split = Split.byText(corpus, FOLDS, seed);
        for (String label : List.of(ON_TOPIC, OFF_TOPIC)) {
            long folds = split.parts().stream()
                    .filter(fold -> fold.stream().anyMatch(row -> row.label().equals(label)))
                    .count();
            if (folds < FOLDS) {
                throw new TooFewRowsException("too few distinct " + label + " articles: " + folds
                        + " (expected at least " + FOLDS + ", and better " + ENOUGH_ARTICLES + ")");
            }
        }
        return split;
    }

    private List<Scored> score(
            TopicModel model, int fold, List<Example> rows, List<TopicExample> examples, int[] clusters) {
        ArticleClassifier classifier = ArticleClassifier.of(NewsModel.of(base).withTopic(model));
        List<Scored> scored = new ArrayList<>();
        for (Example row : rows) {
            TopicExample example = examples.get(index(row));
            Topic topic = classifier.score(example.input()).topic().orElseThrow();
            scored.add(new Scored(fold, clusters[index(row)], example.onTopic(), topic.probability()));
        }
        return scored;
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
        String which = checked.size() == 1 ? "any language but " + checked.getFirst() : String.join(", ", missing);
        String cause = vectors.name().equals(VectorTable.BUILT_IN)
                ? "the topic could not be shown to transfer reliably"
                : "the transfer of these vectors cannot be measured";
        return Optional.of("articles in " + which + " are kept as not-checked, because " + cause + ".");
    }

    private List<Problem> warnings(HeldOutTopics heldOut, OperatingPoint selected) {
        List<Problem> warnings = new ArrayList<>();
        int onTopic = heldOut.articles(true);
        int offTopic = heldOut.articles(false);
        if (Math.min(onTopic, offTopic) < ENOUGH_ARTICLES) {
            warnings.add(Problem.of(onTopic + " on-topic and " + offTopic
                    + " off-topic articles are too few for a reliable filter; label at least " + ENOUGH_ARTICLES
                    + " of each."));
        }
        if (recall.isPresent() && !selected.supported()) {
            warnings.add(Problem.of(heldOut.support() + " distinct on-topic articles cannot support a recall of "
                    + NumberFormats.plain(selected.recall()) + ", which requires "
                    + RecallThreshold.articlesFor(selected.recall())
                    + "; the threshold is extrapolated, and may miss that recall."));
        }
        if (Binomial.upperBound(onTopic - selected.lost(), onTopic, 0.95) < selected.recall()) {
            warnings.add(Problem.of("the held-out recall is clearly below its target.")
                    .withRemedy(Phrase.of("Check the labels, or raise ")
                            .plus(Setting.RECALL)
                            .plus(".")));
        }
        if (2 * selected.offTopicKept() > offTopic) {
            warnings.add(Problem.of("the filter keeps most off-topic articles.")
                    .withRemedy(Phrase.of("Add examples, check the labels, or lower ")
                            .plus(Setting.RECALL)
                            .plus(".")));
        }
        int unchecked = heldOut.unchecked();
        if (unchecked > 0) {
            warnings.add(
                    Problem.of(
                            unchecked
                                    + " of the articles are too short or in a language that the filter does not check; such articles are always kept."));
        }
        return warnings;
    }

    private static List<TopicArticle> select(List<TopicArticle> stories, List<Example> rows) {
        return rows.stream().map(row -> stories.get(index(row))).toList();
    }

    private static int index(Example row) {
        return Integer.parseInt(row.article().id());
    }

    private static String sha256(String text) {
        return Hashes.sha256(text.getBytes(StandardCharsets.UTF_8));
    }
}

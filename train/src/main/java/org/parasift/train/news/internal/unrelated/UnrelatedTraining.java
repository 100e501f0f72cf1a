package org.parasift.train.news.internal.unrelated;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.Basis;
import org.parasift.classify.Model;
import org.parasift.classify.NetworkRows;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Topic;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.unrelated.ContentWeights;
import org.parasift.classify.internal.unrelated.Evidence;
import org.parasift.classify.internal.unrelated.Inputs;
import org.parasift.classify.internal.unrelated.ParagraphWords;
import org.parasift.classify.internal.unrelated.Regression;
import org.parasift.classify.internal.unrelated.StoryInputs;
import org.parasift.classify.internal.unrelated.UnrelatedModel;
import org.parasift.features.Page;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.examples.NewsExamples;
import org.parasift.train.news.internal.unrelated.Text.Kind;
import org.parasift.train.news.internal.unrelated.Text.Line;
import org.parasift.train.news.internal.unrelated.Text.Subject;

/** Trains an {@link UnrelatedModel}. Its regressions learn from out-of-fold content scores. Deterministic. */
public final class UnrelatedTraining {
    /** Of a real article, the headline and about this many other lines are also examples of single paragraphs. */
    private static final double SINGLE_LINES = 4;

    private final RegressionTraining inArticle = new RegressionTraining("unrelated.article", Evidence.NOTICE);
    private final RegressionTraining singleTopic = new RegressionTraining("unrelated.single");
    private final RegressionTraining singleNotice = new RegressionTraining(
            "unrelated.notice",
            Evidence.TOPIC_SCORE,
            Evidence.INSERTION,
            Evidence.SOFT_NEWS_HIGH,
            Evidence.ADVERTISEMENT,
            Evidence.ADVERTISEMENT_HIGH);

    private final Page page = new Page();
    private final ParagraphClassifier classifier;
    private final SubwordVectors vectors;
    private final ParagraphWords words;
    private final Settings settings;
    private final SplittableRandom random;

    private UnrelatedTraining(Model model, Settings settings) {
        this.classifier = ParagraphClassifier.of(model).anyTopic();
        this.vectors = NetworkRows.networkOf(model).orElseThrow().vectors();
        this.words = new ParagraphWords(vectors);
        this.settings = settings;
        this.random = new SplittableRandom(settings.seed());
    }

    /** Adds the pass to a model with a network and a topic model, and leaves both as they are. */
    public static Model addTo(Model model, UnrelatedData data, Settings settings) {
        Map<String, String> manifest = new TreeMap<>(model.manifest());
        data.hashes().forEach((file, hash) -> manifest.put("unrelated.sha256." + file, hash));
        UnrelatedModel unrelated = new UnrelatedTraining(model, settings).fit(data.texts(), manifest);
        return NetworkRows.withUnrelated(model, unrelated).withManifest(manifest);
    }

    private UnrelatedModel fit(List<Text> texts, Map<String, String> manifest) {
        ContentTraining content = new ContentTraining(texts, vectors, settings);
        Map<Integer, List<Text>> folds =
                texts.stream().collect(Collectors.groupingBy(Text::fold, TreeMap::new, Collectors.toList()));
        folds.forEach((fold, heldOut) -> {
            ContentWeights weights = content.fit(text -> text.fold() != fold);
            addArticles(heldOut, weights);
            heldOut.forEach(text -> addSingleParagraphs(text, weights));
        });
        Regression article = inArticle.fit(settings, manifest);
        return new UnrelatedModel(
                content.fit(text -> true),
                article,
                article.plus(settings.number("unrelated.cautious.offset")),
                singleNotice.fit(settings, manifest),
                Optional.of(singleTopic.fit(settings, manifest)),
                settings.list("unrelated.languages"));
    }

    private void addArticles(List<Text> texts, ContentWeights weights) {
        Insertions insertions = new Insertions(texts, settings, random);
        StoryInputs inputs = new StoryInputs(weights, vectors, words);
        List<String> languages = settings.list("unrelated.languages");
        for (Text text : texts) {
            if (text.isEnglish() || languages.contains(text.language())) {
                insertions.variants(text).forEach(variant -> addArticle(variant, inputs));
            }
        }
    }

    private void addArticle(Text article, StoryInputs inputs) {
        page.open(article.article(), Tokenizer.standard());
        for (StoryInputs.Suspect suspect :
                inputs.suspects(page, IntStream.range(0, page.paragraphs()).toArray())) {
            Kind kind = article.lines().get(suspect.position()).kind();
            int copies = kind == Kind.DIGRESSION ? settings.integer("unrelated.article.digression-count") : 1;
            inArticle.add(suspect.inputs(), kind.isSpam(), copies);
        }
    }

    private void addSingleParagraphs(Text text, ContentWeights weights) {
        for (int i = 0; i < text.lines().size(); i++) {
            Line line = text.lines().get(i);
            boolean isDrawn = i == 0
                    || text.isWritten()
                    || random.nextDouble() < SINGLE_LINES / text.lines().size();
            // Without its article, a digression is neither story nor spam.
            if (isDrawn && line.kind() != Kind.DIGRESSION) {
                addSingleParagraph(line, text.subject(), weights);
            }
        }
    }

    /** Includes the short lines in other languages that pass for English. */
    private void addSingleParagraph(Line line, Subject subject, ContentWeights weights) {
        Article alone = Article.of("", List.of(line.text()));
        Verdict verdict = classifier.classify(alone).get(0);
        Topic topic = classifier.topic(alone).orElseThrow();
        if (verdict.basis().isUnreadable()
                || verdict.basis() == Basis.LANGUAGE_NEUTRAL
                || topic.probability().isEmpty()) {
            return;
        }
        page.open(alone, Tokenizer.standard());
        words.read(page, 0, 0);
        Inputs inputs = new Inputs();
        inputs.describe(words, page.length(0), weights);
        inputs.setProbability(Evidence.NETWORK_SCORE, verdict.probability(NewsExamples.SPAM));
        inputs.setProbability(Evidence.TOPIC_SCORE, topic.probability().getAsDouble());
        if (line.kind() != Kind.ADVERTISEMENT) {
            singleNotice.add(inputs, line.kind() == Kind.NOTICE, 1);
        }
        if (topic.status() != Topic.Status.OFF_TOPIC && (line.kind().isSpam() || subject == Subject.GEOPOLITICS)) {
            singleTopic.add(inputs, line.kind().isSpam(), 1);
        }
    }
}

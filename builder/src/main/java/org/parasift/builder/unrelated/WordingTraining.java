package org.parasift.builder.unrelated;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.builder.unrelated.Text.Kind;
import org.parasift.builder.unrelated.Text.Line;
import org.parasift.builder.unrelated.Text.Source;
import org.parasift.builder.unrelated.Text.Subject;
import org.parasift.classify.Basis;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Topic;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.parts.unrelated.ContentWeights;
import org.parasift.classify.internal.parts.unrelated.Evidence;
import org.parasift.classify.internal.parts.unrelated.Inputs;
import org.parasift.classify.internal.parts.unrelated.ParagraphWords;
import org.parasift.classify.internal.parts.unrelated.StoryPitches;
import org.parasift.classify.internal.parts.unrelated.TaughtSpam;
import org.parasift.classify.internal.parts.unrelated.WordPairs;
import org.parasift.classify.internal.parts.unrelated.WordingModel;
import org.parasift.classify.internal.parts.unrelated.WordingWeights;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;
import org.parasift.train.internal.settings.Settings;

/** Trains a {@link WordingModel}. Its regressions learn from the scores of held-out folds, which calibrates them. */
final class WordingTraining {
    private final RegressionTraining inArticle = RegressionTraining.reading(
            "unrelated.wording.article", Evidence.PITCH, Evidence.ADVERTISEMENT, Evidence.NOTICE, Evidence.STORY_PITCH);
    private final RegressionTraining boilerplate =
            RegressionTraining.reading("unrelated.wording.boilerplate", Evidence.BOILERPLATE, Evidence.NETWORK_SCORE);
    private final RegressionTraining pitch = RegressionTraining.reading(
            "unrelated.wording.pitch",
            Evidence.PITCH,
            Evidence.SOFT_NEWS,
            Evidence.ADVERTISEMENT,
            Evidence.NOTICE,
            Evidence.NETWORK_SCORE);
    private final RegressionTraining softNews = RegressionTraining.reading(
            "unrelated.wording.soft-news",
            Evidence.SOFT_NEWS,
            Evidence.SOFT_NEWS_HIGH,
            Evidence.INSERTION,
            Evidence.LENGTH,
            Evidence.WORD_WEIGHT,
            Evidence.TOPIC_SCORE);

    private final AnalyzedPage page = new AnalyzedPage();
    private final WordPairs pairs = new WordPairs();
    private final ParagraphWords words;
    private final ParagraphClassifier classifier;
    private final Settings settings;
    private final SplittableRandom random;

    /** Prepares the training, given a classifier without the pass and without a topic filter. */
    WordingTraining(ParagraphClassifier classifier, SubwordVectors vectors, Settings settings) {
        this.classifier = classifier;
        this.words = new ParagraphWords(vectors);
        this.settings = settings;
        this.random = new SplittableRandom(settings.seed());
    }

    /** Fits English texts, given the content weights that have not seen each fold. */
    WordingModel fit(List<Text> texts, SortedMap<Integer, ContentWeights> content, Map<String, String> manifest) {
        PairTraining training = new PairTraining(texts, settings);
        content.forEach((fold, weights) -> {
            WordingWeights wording = training.fit(text -> text.fold() != fold);
            List<Text> heldOut =
                    texts.stream().filter(text -> text.fold() == fold).toList();
            addArticles(heldOut, new StoryPitches(weights, wording, words, pairs));
            heldOut.forEach(text -> addSingleParagraphs(text, weights, wording));
        });
        return new WordingModel(
                training.fit(text -> true),
                inArticle.fit(settings, manifest),
                boilerplate.fit(settings, manifest),
                pitch.fit(settings, manifest),
                Optional.of(softNews.fit(settings, manifest)),
                TaughtSpam.NONE);
    }

    private void addArticles(List<Text> texts, StoryPitches inputs) {
        List<Text> storyAndPitches =
                texts.stream().map(WordingTraining::storyAndPitches).toList();
        Insertions insertions = new Insertions(storyAndPitches, settings, random);
        for (Text text : storyAndPitches) {
            if (text.subject() != Subject.ANY) {
                insertions.variants(text).forEach(variant -> addArticle(variant, inputs));
            }
        }
    }

    /** Marks every pitch as an advertisement, which is what {@link Insertions} inserts. */
    private static Text storyAndPitches(Text text) {
        return text.with(text.lines().stream()
                .filter(line -> line.kind().isPitch() || !line.kind().isSpam())
                .map(line -> line.kind().isPitch() ? new Line(Kind.ADVERTISEMENT, line.text()) : line)
                .toList());
    }

    private void addArticle(Text article, StoryPitches inputs) {
        page.open(article.article(), Tokenizer.standard());
        int[] story = IntStream.range(0, page.paragraphs()).toArray();
        for (StoryPitches.Suspect suspect : inputs.suspects(page, story, position -> false)) {
            inArticle.add(
                    suspect.inputs(),
                    article.lines().get(suspect.position()).kind().isSpam(),
                    1);
        }
    }

    /** Draws the first line of every text, and a fraction of the others if they have labels, whatever these are. */
    private void addSingleParagraphs(Text text, ContentWeights content, WordingWeights wording) {
        double fraction = settings.number(
                text.subject() == Subject.GEOPOLITICS
                        ? "unrelated.wording.single.geopolitics-fraction"
                        : "unrelated.wording.single.other-fraction");
        for (int i = 0; i < text.lines().size(); i++) {
            Line line = text.lines().get(i);
            boolean isDrawn =
                    i == 0 || text.isWritten() || (text.source() == Source.LABELLED && random.nextDouble() < fraction);
            // Without its article, a digression is neither story nor spam.
            if (isDrawn && line.kind() != Kind.DIGRESSION) {
                addSingleParagraph(line, text.subject(), content, wording);
            }
        }
    }

    private void addSingleParagraph(Line line, Subject subject, ContentWeights content, WordingWeights wording) {
        Article alone = Article.of("", List.of(line.text()));
        Verdict verdict = classifier.classify(alone).getFirst();
        if (verdict.basis().isUnreadable() || verdict.basis() == Basis.LANGUAGE_NEUTRAL) {
            return;
        }
        page.open(alone, Tokenizer.standard());
        words.read(page, 0, 0);
        pairs.read(page, 0, 0);
        Inputs inputs = new Inputs();
        inputs.describe(words, page.length(0), content);
        inputs.describeWording(pairs, wording);
        inputs.setProbability(Evidence.NETWORK_SCORE, verdict.probability(NewsExamples.SPAM));

        Kind kind = line.kind();
        if (kind == Kind.STORY || kind == Kind.BOILERPLATE || kind == Kind.MISPLACED) {
            boilerplate.add(inputs, kind.isSpam(), 1);
        }
        if (kind == Kind.STORY || kind.isPitch()) {
            pitch.add(inputs, kind.isSpam(), 1);
        }
        if (kind == Kind.SOFT_NEWS || (kind == Kind.STORY && subject == Subject.GEOPOLITICS)) {
            Topic topic = classifier.topic(alone).orElseThrow();
            if (topic.status() != Topic.Status.OFF_TOPIC && topic.probability().isPresent()) {
                inputs.setProbability(Evidence.TOPIC_SCORE, topic.probability().getAsDouble());
                softNews.add(inputs, kind.isSpam(), 1);
            }
        }
    }
}

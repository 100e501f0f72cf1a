package org.parasift.builder.unrelated;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.builder.unrelated.Text.Kind;
import org.parasift.builder.unrelated.Text.Line;
import org.parasift.classify.Basis;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Topic;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.parts.settings.PassSetting;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.parts.unrelated.ContentWeights;
import org.parasift.classify.internal.parts.unrelated.Evidence;
import org.parasift.classify.internal.parts.unrelated.Inputs;
import org.parasift.classify.internal.parts.unrelated.ParagraphWords;
import org.parasift.classify.internal.parts.unrelated.Regression;
import org.parasift.classify.internal.parts.unrelated.StoryInputs;
import org.parasift.classify.internal.parts.unrelated.UnrelatedModel;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;
import org.parasift.train.internal.settings.Settings;

/** Trains an {@link UnrelatedModel}. Its regressions learn from out-of-fold content scores. Deterministic. */
public final class UnrelatedTraining {
    /** Of a real article, the headline and about this many other lines are also examples of single paragraphs. */
    private static final double SINGLE_LINES = 4;

    /** Lengths and the amount of soft news would only reveal how the articles were generated. */
    private final RegressionTraining inArticle = new RegressionTraining(
            "unrelated.article",
            Evidence.NOTICE,
            Evidence.LENGTH,
            Evidence.WORD_WEIGHT,
            Evidence.STORY_SOFT_FRACTION,
            Evidence.PARAGRAPHS,
            Evidence.FEW_PARAGRAPHS);

    private final SingleTraining english = new SingleTraining("unrelated.");

    /** All of their spam is model-written, which these inputs would reveal. */
    private final SingleTraining otherLanguages =
            new SingleTraining("unrelated.other-languages.", Evidence.LENGTH, Evidence.WORD_WEIGHT, Evidence.INSERTION);

    private final AnalyzedPage page = new AnalyzedPage();
    private final ParagraphClassifier classifier;
    private final SubwordVectors vectors;
    private final ParagraphWords words;
    private final Settings settings;
    private final SplittableRandom random;

    private UnrelatedTraining(Model model, Settings settings) {
        this.classifier = ParagraphClassifier.of(model).anyTopic();
        this.vectors = NetworkModel.of(model).network().vectors();
        this.words = new ParagraphWords(vectors);
        this.settings = settings;
        this.random = new SplittableRandom(settings.seed());
    }

    /** Adds the pass, and the settings of all passes, to a model with a network and a topic model, and leaves both as they are. */
    public static Model addTo(Model base, UnrelatedData data, Settings settings) {
        Model model = NetworkModel.of(base).withParts(parts -> parts.withSettings(passSettings(settings)));
        Map<String, String> manifest = new TreeMap<>(model.manifest());
        data.hashes().forEach((file, hash) -> manifest.put("unrelated.sha256." + file, hash));
        UnrelatedModel unrelated = new UnrelatedTraining(model, settings).fit(data, manifest);
        return NetworkModel.of(model)
                .withParts(parts -> parts.withUnrelated(unrelated))
                .withManifest(manifest);
    }

    private static PassSettings passSettings(Settings settings) {
        return PassSettings.of(Stream.of(PassSetting.values())
                .filter(setting -> setting != PassSetting.REMOVES_UNRELATED)
                .collect(Collectors.toMap(PassSetting::key, setting -> settings.number("passes." + setting.key()))));
    }

    private UnrelatedModel fit(UnrelatedData data, Map<String, String> manifest) {
        List<Text> texts = data.texts();
        ContentTraining content = new ContentTraining(texts, vectors, settings);
        Map<Integer, List<Text>> folds =
                texts.stream().collect(Collectors.groupingBy(Text::fold, TreeMap::new, Collectors.toList()));
        SortedMap<Integer, ContentWeights> withoutFold = new TreeMap<>();
        folds.forEach((fold, heldOut) -> {
            ContentWeights weights = content.fit(text -> text.fold() != fold);
            withoutFold.put(fold, weights);
            addArticles(heldOut, weights);
            heldOut.forEach(text -> addSingleParagraphs(text, weights));
        });
        Regression article = inArticle.fit(settings, manifest);
        Regression transferred = article.plus(settings.number("unrelated.other-languages.article.offset"));
        ContentWeights fromAll = content.fit(text -> true);
        return new UnrelatedModel(
                fromAll,
                english.fit(article, settings, manifest),
                otherLanguages.canFit()
                        ? Optional.of(otherLanguages.fit(transferred, settings, manifest))
                        : Optional.empty(),
                settings.list("unrelated.languages"),
                Optional.empty(),
                Optional.of(new WordingTraining(classifier, vectors, settings)
                        .fit(data.wordingTexts(), withoutFold, manifest)),
                Optional.empty(),
                new InsertedStoryTraining(classifier, fromAll, settings).fit(data.titled(), manifest));
    }

    /** Only English has enough real spam. In other languages, a regression would learn to recognize model-written text. */
    private void addArticles(List<Text> texts, ContentWeights weights) {
        Insertions insertions = new Insertions(texts, settings, random);
        StoryInputs inputs = new StoryInputs(weights, vectors, words);
        for (Text text : texts) {
            if (text.isEnglish()) {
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
                addSingleParagraph(line, text, weights);
            }
        }
    }

    /** A short line in another language may pass for English, and then counts as English. */
    private void addSingleParagraph(Line line, Text text, ContentWeights weights) {
        Article alone = Article.of("", List.of(line.text()));
        Verdict verdict = classifier.classify(alone).getFirst();
        Topic topic = classifier.topic(alone).orElseThrow();
        page.open(alone, Tokenizer.standard());
        words.read(page, 0, 0);
        Inputs inputs = new Inputs();
        if (verdict.basis().isUnreadable() || verdict.basis() == Basis.LANGUAGE_NEUTRAL) {
            if (settings.list("unrelated.languages").contains(text.language())) {
                inputs.describe(words, StoryInputs.length(page, 0), weights);
                inputs.setProbability(Evidence.TOPIC_SCORE, topic.probability().orElse(0.5));
                otherLanguages.add(inputs, line.kind(), text.subject(), topic);
            }
        } else if (topic.probability().isPresent()) {
            inputs.describe(words, page.length(0), weights);
            inputs.setProbability(Evidence.NETWORK_SCORE, verdict.probability(NewsExamples.SPAM));
            inputs.setProbability(Evidence.TOPIC_SCORE, topic.probability().getAsDouble());
            english.add(inputs, line.kind(), text.subject(), topic);
        }
    }
}

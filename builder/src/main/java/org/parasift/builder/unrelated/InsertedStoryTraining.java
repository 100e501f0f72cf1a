package org.parasift.builder.unrelated;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.builder.unrelated.Text.Line;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Basis;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.parts.unrelated.ContentWeights;
import org.parasift.classify.internal.parts.unrelated.Evidence;
import org.parasift.classify.internal.parts.unrelated.ParagraphWords;
import org.parasift.classify.internal.parts.unrelated.Regression;
import org.parasift.classify.internal.parts.unrelated.StoryInputs;
import org.parasift.classify.internal.pipeline.RemovalReasons;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;
import org.parasift.train.internal.settings.Settings;

/**
 * Fits the regression that tells the body of an inserted story from a story that resumes after a teaser. It learns from the
 * paragraphs that the network keeps directly below a teaser, in {@link FarmLayouts} and in the real articles. Deterministic.
 */
final class InsertedStoryTraining {
    /** The content scores are left to the regression for unrelated paragraphs, so they need no cross-validation here. */
    private final RegressionTraining regression = RegressionTraining.reading(
            "unrelated.inserted",
            Evidence.NETWORK_SCORE,
            Evidence.SHARED_ANYWHERE,
            Evidence.SHARED_WITH_NEIGHBOURS,
            Evidence.SHARED_WITH_OPENING,
            Evidence.SHARED_NAMES,
            Evidence.SIMILAR_TO_REST,
            Evidence.SIMILAR_TO_NEIGHBOURS,
            Evidence.SIMILAR_AMONG_REST,
            Evidence.SHARED_WITH_HEADLINE,
            Evidence.SIMILAR_TO_HEADLINE,
            Evidence.HEADLINE_SIMILAR_TO_REST,
            Evidence.HEADLINE_IN_LIST);

    private final AnalyzedPage page = new AnalyzedPage();
    private final ArticleCleaner cleaner;
    private final StoryInputs inputs;
    private final Settings settings;

    /** Creates the training for a classifier that has no pass for unrelated paragraphs yet. */
    InsertedStoryTraining(ParagraphClassifier classifier, ContentWeights weights, Settings settings) {
        SubwordVectors vectors = NetworkModel.of(classifier.model()).network().vectors();
        this.cleaner = ArticleCleaner.of(classifier).anyTopic();
        this.inputs = new StoryInputs(weights, vectors, new ParagraphWords(vectors));
        this.settings = settings;
    }

    /** Returns the regression, unless the articles give no examples of both kinds. */
    Optional<Regression> fit(List<TitledStory> stories, Map<String, String> manifest) {
        for (TitledStory story : stories) {
            add(story.article(), _ -> false, settings.integer("unrelated.inserted.real-count"));
        }
        FarmLayouts layouts = new FarmLayouts(stories, new SplittableRandom(settings.seed()));
        for (int left = settings.integer("unrelated.inserted.layout-count"); left > 0; left--) {
            for (List<Line> lines : layouts.generate()) {
                Article article = Article.of("", lines.stream().map(Line::text).toList());
                add(article, paragraph -> lines.get(paragraph).kind().isSpam(), 1);
            }
        }
        return regression.canFit() ? Optional.of(regression.fit(settings, manifest)) : Optional.empty();
    }

    private void add(Article article, IntPredicate isSpam, int copies) {
        CleanedArticle cleaned = cleaner.clean(article);
        List<Verdict> verdicts = cleaned.verdicts();
        Set<Integer> teasers = cleaned.removed().stream()
                .filter(span -> span.reason().equals(RemovalReasons.TEASER))
                .map(span -> span.verdict().paragraph().index())
                .collect(Collectors.toSet());
        if (teasers.isEmpty()) {
            return;
        }
        int[] story = IntStream.range(0, verdicts.size())
                .filter(paragraph -> !cleaned.isRemoved(paragraph))
                .toArray();
        page.open(article, Tokenizer.standard());
        for (StoryInputs.Suspect suspect : inputs.belowTeasers(
                page, story, paragraph -> probability(verdicts.get(paragraph)), teasers::contains)) {
            regression.add(suspect.inputs(), isSpam.test(story[suspect.position()]), copies);
        }
    }

    /** The pass skips a paragraph that was divided or joined. */
    private static double probability(Verdict verdict) {
        return verdict.basis() == Basis.PARAGRAPH ? verdict.probability(NewsExamples.SPAM) : 0;
    }
}

package org.parasift.train.news;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.parasift.classify.Model;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.Page;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.fit.ColumnTable;
import org.parasift.train.fit.TextScoreFitter;
import org.parasift.train.fit.TooFewRowsException;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.NewsSettings.Foreign;
import org.parasift.train.news.internal.examples.Kinds;
import org.parasift.train.news.internal.trees.AuxiliaryScores;
import org.parasift.train.news.internal.trees.SiteWeights;

/**
 * Trains the first stage of a news model: word vectors from unlabelled articles, linear text scores, and boosted trees
 * for boilerplate, for text from unrelated articles and optionally for off-topic articles. Training is deterministic.
 */
public final class NewsTrainer {
    /** Paragraph-level columns, which say nothing about the article's topic. */
    private static final Pattern HIDDEN_FROM_TOPIC = Pattern.compile("(?!text:other-subjects-(article|lead|whole)$).*");

    private NewsTrainer() {}

    /**
     * Trains a model without calibration and with the default decision policy.
     *
     * @throws TooFewRowsException if there is too little data
     * @throws org.parasift.train.fit.ParityException if the exported trees score differently from the trained ones
     */
    public static Model fit(NewsData data, NewsSettings settings, long seed) {
        return fit(data, UnsupervisedKnowledge.learn(data, settings, seed), settings, seed);
    }

    /** Trains a model with the word vectors from {@link UnsupervisedKnowledge#learn}. */
    public static Model fit(NewsData data, UnsupervisedKnowledge known, NewsSettings settings, long seed) {
        return fit(data, known, settings, Settings.defaults().with("seed", seed));
    }

    /** Trains a model with {@code recipe}, and takes the values that it lacks from {@code settings}. */
    static Model fit(NewsData data, UnsupervisedKnowledge known, NewsSettings recipe, Settings settings) {
        return rows(data, known, recipe, settings).fit(recipe, settings);
    }

    /** Trains the text scores and extracts the training rows of the trees. */
    static FirstStageRows rows(NewsData data, UnsupervisedKnowledge known, NewsSettings recipe, Settings settings) {
        NewsData plain = data.withoutMarkdown();
        List<TextScoreFitter.Score> auxiliary = recipe.auxiliaryScores()
                ? AuxiliaryScores.fit(plain.sourceTexts(), recipe.textRecipe().compile(), settings)
                : List.of();
        return rows(plain.withoutWebPages(), known, auxiliary, recipe, settings);
    }

    /**
     * Trains a model with the word vectors from {@link Groundwork#learn}.
     *
     * @deprecated Use {@link #fit(NewsData, UnsupervisedKnowledge, NewsSettings, long)}.
     */
    @Deprecated(since = "0.4.0")
    public static Model fit(NewsData data, Groundwork known, NewsSettings settings, long seed) {
        return fit(data, known.toCurrent(), settings, seed);
    }

    private static FirstStageRows rows(
            NewsData data,
            UnsupervisedKnowledge known,
            List<TextScoreFitter.Score> auxiliary,
            NewsSettings recipe,
            Settings settings) {
        long seed = settings.seed();
        Set<RawArticle> spliced = new HashSet<>(SplicingPool.spliced(data, settings));
        List<RawArticle> others =
                data.raw().stream().filter(raw -> !spliced.contains(raw)).toList();
        List<Example> sure = List.of();
        if (recipe.selfWeight() != 0) {
            NewsSettings plain = recipe.siteSpam();
            sure = SelfTraining.label(
                    rows(data, known, auxiliary, plain, settings).fit(plain, settings), data, others);
        }
        TextScoreTraining texts = new TextScoreTraining(data, others, sure, auxiliary, recipe, settings);
        int most = Math.max(
                recipe.splices(), recipe.foreign().map(Foreign::splices).orElse(0));
        List<Example> synthetic = synthetic(data, most, settings);
        List<Example> byTopic = recipe.subject().isPresent() ? byTopic(data.raw(), seed) : List.of();
        SiteWeights sites = new SiteWeights(data.labelled(), settings);
        double pageWeight = settings.number("first-stage.boilerplate.page-weight");

        FeatureRecipe features = recipe.recipe();
        ColumnTable siteSpam = new ColumnTable(recipe.columns());
        ColumnTable foreignProse = new ColumnTable(recipe.columns());
        ColumnTable topics = new ColumnTable(recipe.columns(), HIDDEN_FROM_TOPIC);
        for (int fold = 0; fold < texts.folds(); fold++) {
            // Rows get text scores that were trained without their site; others would be too good, and trees would
            // overfit.
            FeatureExtractor extractor = features.compile(known.growing().with(texts.without(fold)));
            List<Example> splices = texts.inFold(fold, synthetic);
            add(siteSpam, texts.inFold(fold, data.labelled()), sites::of, extractor);
            add(siteSpam, texts.inFold(fold, data.pages()), row -> pageWeight, extractor);
            add(siteSpam, first(splices, recipe.splices()), row -> weight(row.kind(), recipe, settings), extractor);
            if (recipe.foreign().isPresent()) {
                Foreign how = recipe.foreign().get();
                add(foreignProse, texts.inFold(fold, data.rows()), row -> NewsData.isSpam(row) ? 0 : 1, extractor);
                ToDoubleFunction<Example> weight =
                        row -> NewsData.isSpam(row) && !row.kind().equals(Kinds.BLURB) ? 0 : how.weight();
                add(foreignProse, first(splices, how.splices()), weight, extractor);
            }
            add(topics, texts.inFold(fold, byTopic), row -> 1, extractor);
            add(topics, texts.inFold(fold, texts.otherPages), row -> 1, extractor);
        }
        return new FirstStageRows(
                siteSpam, foreignProse, topics, known.serving().with(texts.without(-1)));
    }

    /** Adds the counted rows, which must be grouped by article, to the training data of an ensemble. */
    private static void add(
            ColumnTable table, List<Example> rows, ToDoubleFunction<Example> weight, FeatureExtractor extractor) {
        Page page = new Page();
        float[] values = new float[extractor.columns().size()];
        Article open = null;
        for (Example row : rows.stream().filter(Example::counts).toList()) {
            if (!row.article().equals(open)) {
                open = row.article();
                page.open(open, extractor.tokenizer());
            }
            extractor.fill(page, row.paragraph(), values);
            table.add(values, NewsData.isSpam(row), (float) weight.applyAsDouble(row));
        }
    }

    /** Returns the weight of a spliced row for the boilerplate trees, which do not learn unrelated text. */
    static float weight(String kind, NewsSettings recipe, Settings settings) {
        return switch (kind) {
            case Kinds.BLURB -> 0;
            case Kinds.TITLE -> settings.floatNumber("first-stage.boilerplate.title-weight");
            case Kinds.REPEAT -> recipe.repeatWeight();
            case Kinds.TEASER -> recipe.teaserWeight();
            default -> recipe.spliceWeight();
        };
    }

    /** The rows of the first spliced articles. */
    private static List<Example> first(List<Example> splices, int articles) {
        return splices.stream()
                .filter(row -> SyntheticArticles.number(row.article()) < articles)
                .toList();
    }

    /** Returns the rows of a limited number of spliced articles. */
    static List<Example> synthetic(NewsData data, int most, Settings settings) {
        if (most == 0) {
            return List.of();
        }
        SplicingPool pool = SplicingPool.of(data, settings);
        long limit = (long) settings.integer("first-stage.splices.per-host-articles")
                * pool.hosts().size();
        return SyntheticArticles.make(pool, (int) Math.min(most, limit), settings, settings.seed());
    }

    /** Returns two rows for each article with a known topic: the whole text and its beginning. */
    private static List<Example> byTopic(List<RawArticle> raw, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Example> rows = new ArrayList<>();
        for (RawArticle article : raw) {
            if (article.subject() == ArticleSubject.UNCLEAR) {
                continue;
            }
            String label = article.subject() == ArticleSubject.OTHER ? NewsData.SPAM : NewsData.ON_TOPIC;
            Article whole = article.article();
            int size = whole.paragraphs().size();
            int some = (int) Math.ceil(StrictMath.pow(size, random.nextDouble()));
            Article beginning = Article.of(
                    whole.id(), IntStream.range(0, some).mapToObj(whole::text).toList());
            for (Article one : List.of(whole, beginning)) {
                rows.add(new Example(one, 0, label, "", Sure.YES, article.site(), 0));
            }
        }
        return rows;
    }
}

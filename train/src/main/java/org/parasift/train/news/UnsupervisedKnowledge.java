package org.parasift.train.news;

import java.util.List;
import java.util.stream.Stream;
import org.parasift.features.Knowledge;
import org.parasift.features.Lexicon;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;
import org.parasift.train.fit.TooFewRowsException;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.knowledge.LexiconLearner;
import org.parasift.train.news.internal.knowledge.LineMemoryLearner;

/**
 * Word vectors and optionally recurring lines, learned from unlabelled articles. They fit those articles better than
 * new ones, so trees train with {@code growing}, which excludes labelled and spliced articles. The model stores {@code
 * serving}, which uses all.
 */
public record UnsupervisedKnowledge(Knowledge growing, Knowledge serving) {
    /** The minimum number of stories that contain a stored line. */
    private static final int MIN_STORIES = 2;

    /** Learns both versions; throws {@link TooFewRowsException} if there are too few unlabelled articles. */
    public static UnsupervisedKnowledge learn(NewsData data, NewsSettings settings, long seed) {
        return learn(data, settings, Settings.defaults().with("seed", seed));
    }

    static UnsupervisedKnowledge learn(NewsData data, NewsSettings recipe, Settings settings) {
        // Articles that the model will classify may be among all of them, and must not count for themselves.
        List<Knowledge> both = Stream.of(true, false)
                .parallel()
                .map(growing -> growing
                        ? of(data, SplicingPool.teaching(data, settings), MIN_STORIES, recipe, settings)
                        : of(data, data.raw(), MIN_STORIES + 1, recipe, settings))
                .toList();
        return new UnsupervisedKnowledge(both.get(0), both.get(1));
    }

    /** Describes the values that {@link #learn} takes from a recipe, for a cache key. */
    static String inputs(NewsSettings recipe) {
        return recipe.words() + " words, " + recipe.dimensions() + " dimensions, " + recipe.epochs()
                + " epochs, memory " + recipe.memory();
    }

    /** Returns the knowledge for cross-validation: it has seen no labelled article, so all folds can share it. */
    UnsupervisedKnowledge forFolds() {
        return new UnsupervisedKnowledge(growing, growing);
    }

    private static Knowledge of(
            NewsData data, List<RawArticle> raw, int leastStories, NewsSettings recipe, Settings settings) {
        Tokenizer tokenizer = recipe.textRecipe().compile().tokenizer();
        List<Article> articles = raw.stream().map(RawArticle::article).toList();
        Lexicon lexicon = LexiconLearner.learn(
                articles, tokenizer, recipe.words(), recipe.dimensions(), recipe.epochs(), settings, settings.seed());
        if (lexicon.dimensions() == 0) {
            throw new TooFewRowsException(
                    "too few unlabelled articles with shared vocabulary (only sentences of 8 or more words count)");
        }
        Knowledge words = Knowledge.NONE.with(lexicon);
        if (!recipe.memory()) {
            return words;
        }
        List<LineMemoryLearner.Source> sources = raw.stream()
                .map(one -> new LineMemoryLearner.Source(one.article(), one.site(), data.clusterOf(one.article())))
                .toList();
        return words.with(LineMemoryLearner.learn(sources, leastStories, tokenizer));
    }
}

package org.parasift.train.news;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.TextScores;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.FeatureVector;
import org.parasift.features.KeyTable;
import org.parasift.features.TextScorer;
import org.parasift.token.Tokenizer;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.fit.TextScoreFitter;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.examples.NewsExamples;
import org.parasift.train.news.internal.examples.Prose;
import org.parasift.train.news.internal.trees.AuxiliaryScores;
import org.parasift.train.news.internal.trees.SiteWeights;

/**
 * Trains the linear word scores that the trees use as columns: for boilerplate, for headlines, and optionally for the
 * topic ({@link TopicScoreTraining}). Each is trained out-of-fold by site for the training rows, and on all data for
 * the model. A spliced article belongs to its host's fold.
 */
final class TextScoreTraining {
    private static final String SENTENCE = "a-sentence";

    /** A row for each page that is not about geopolitics. */
    final List<Example> otherPages = new ArrayList<>();

    private final List<Folded> fitters = new ArrayList<>();
    private final List<TextScoreFitter.Score> auxiliary;
    private final int features;
    private final int folds;
    private final long seed;

    /** A score's fitter with its rows. A row without a site is never held out. */
    private record Folded(TextScoreFitter fitter, List<Example> rows) {}

    /**
     * Extracts the training rows.
     *
     * @param raw articles that supply titles, sentences and topics; they should not include donors
     * @param sure their paragraphs that a first model predicts confidently
     * @param auxiliary fitted scores to append; first-stage trees do not read them, so they need no folds
     */
    TextScoreTraining(
            NewsData data,
            List<RawArticle> raw,
            List<Example> sure,
            List<TextScoreFitter.Score> auxiliary,
            NewsSettings recipe,
            Settings settings) {
        this.auxiliary = auxiliary;
        FeatureExtractor words = recipe.textRecipe().compile();
        this.features = recipe.textFeatures();
        this.folds = settings.integer("text-scores.folds");
        this.seed = settings.seed();
        // The words of a paragraph that mixes story and spam are those of both.
        List<Example> rows = new ArrayList<>(data.rows());
        rows.removeIf(row -> row.sure() != Sure.YES);
        int labelled = rows.size();
        SiteWeights sites = new SiteWeights(rows, settings);
        float spamWeight = settings.floatNumber("text-scores.spam-weight");
        rows.addAll(sure);
        float[] weight = new float[rows.size()];
        for (int r = 0; r < weight.length; r++) {
            float whose = r < labelled ? sites.of(rows.get(r)) : recipe.selfWeight();
            weight[r] = whose * (NewsData.isSpam(rows.get(r)) ? spamWeight : 1);
        }
        fitters.add(
                new Folded(new TextScoreFitter(NewsSettings.SPAM_SCORE, NewsData.LABELS, rows, weight, words), rows));
        List<Example> lines = lines(raw, data.headlines(), settings.integer("text-scores.headline.sentences"));
        float[] even = new float[lines.size()];
        Arrays.fill(even, 1);
        List<String> labels = List.of(SENTENCE, NewsSettings.HEADLINE_SCORE);
        fitters.add(new Folded(new TextScoreFitter(NewsSettings.HEADLINE_SCORE, labels, lines, even, words), lines));
        if (recipe.subject().isPresent()) {
            TopicScoreTraining topics = new TopicScoreTraining(data, raw, recipe.textRecipe(), seed);
            fitters.add(new Folded(topics.fitter(), topics.rows()));
            otherPages.addAll(topics.otherPages());
        }
    }

    /** Trains the scores without a fold, or on all data if it is -1. */
    TextScorer without(int fold) {
        List<TextScoreFitter.Score> scores = new ArrayList<>();
        fitters.forEach(fitter -> scores.add(without(fold, fitter)));
        if (fold >= 0 && !auxiliary.isEmpty()) {
            return new WithoutAuxiliary(TextScoreFitter.together(scores).compact(features));
        }
        scores.addAll(auxiliary);
        return TextScoreFitter.together(scores).compact(auxiliary.isEmpty() ? features : 2 * features);
    }

    private TextScoreFitter.Score without(int fold, Folded score) {
        List<Example> rows = score.rows();
        int[] others = IntStream.range(0, rows.size())
                .filter(r -> rows.get(r).site().isEmpty() || fold(rows.get(r)) != fold)
                .toArray();
        return score.fitter().fit(others, seed);
    }

    /** Leaves the auxiliary scores at 0 for the first-stage training rows, which do not use them. */
    private record WithoutAuxiliary(TextScores scores) implements TextScorer {
        @Override
        public List<String> names() {
            return Stream.concat(scores.names().stream(), AuxiliaryScores.NAMES.stream())
                    .toList();
        }

        @Override
        public Optional<KeyTable> table() {
            return scores.table();
        }

        @Override
        public void score(FeatureVector bag, double[] into) {
            scores.score(bag, into);
        }
    }

    int folds() {
        return folds;
    }

    /** Returns the rows whose sites a fold holds out. */
    List<Example> inFold(int fold, List<Example> rows) {
        return rows.stream().filter(row -> fold(row) == fold).toList();
    }

    private int fold(Example row) {
        return Math.floorMod(Long.hashCode(Tokenizer.hash(row.site())), folds);
    }

    /** Returns headlines and an equal number of sentences of similar length, each as a separate text. */
    private static List<Example> lines(List<RawArticle> raw, List<String> headlines, int sentencesPerArticle) {
        List<Example> lines = new ArrayList<>();
        SplittableRandom random = new SplittableRandom(17);
        for (RawArticle article : raw) {
            if (!article.title().isEmpty()) {
                lines.add(
                        Example.ofText(article.title(), article.title(), NewsSettings.HEADLINE_SCORE, article.site()));
            }
            List<String> sentences = article.article().paragraphs().stream()
                    .map(article.article()::text)
                    .filter(text -> Prose.isProse(text, 4))
                    .flatMap(text -> Prose.sentences(text).stream())
                    .filter(text -> Prose.words(text) >= 4 && Prose.words(text) <= 20)
                    .toList();
            for (int i = 0; i < sentencesPerArticle && !sentences.isEmpty(); i++) {
                String sentence = sentences.get(random.nextInt(sentences.size()));
                lines.add(Example.ofText(sentence, sentence, SENTENCE, article.site()));
            }
        }
        for (String headline : NewsExamples.everyNth(headlines, 0, NewsData.HEADLINE_SHARE)) {
            lines.add(Example.ofText(headline, headline, NewsSettings.HEADLINE_SCORE, ""));
        }
        return lines;
    }
}

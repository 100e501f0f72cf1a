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
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.fit.TextScoreFitter;

/**
 * Trains the linear word scores that the trees use as columns: for boilerplate, for headlines, and optionally for the
 * topic ({@link SubjectScoreTraining}). Each is trained out-of-fold by site for the training rows, and on all data for
 * the model. A spliced article belongs to its host's fold.
 */
final class TextScoreTraining {
    static final int FOLDS = 5;

    private static final float SPAM_WEIGHT = 2;
    /** Headlines go in turn to this score, to the synthetic articles and to those of {@link ContextTraining}. */
    static final int HEADLINE_SHARE = 3;

    private static final String SENTENCE = "a-sentence";
    private static final int SENTENCES_AN_ARTICLE = 2;

    private final TextScoreFitter spam;
    private final int[] spamFold;
    private final TextScoreFitter headline;
    private final int[] headlineFold;
    private final Optional<TextScoreFitter> subject;
    private final int[] subjectFold;
    private final List<Example> otherPages;
    private final List<TextScoreFitter.Score> auxiliary;
    private final int features;
    private final long seed;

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
            NewsSettings settings,
            long seed) {
        this.auxiliary = auxiliary;
        FeatureExtractor words = settings.textRecipe().compile();
        this.features = settings.textFeatures();
        this.seed = seed;
        // The words of a paragraph that mixes story and spam are those of both.
        List<Example> rows = new ArrayList<>(Stream.of(data.labelled(), data.pages())
                .flatMap(List::stream)
                .filter(row -> row.sure() == Sure.YES)
                .toList());
        int labelled = rows.size();
        SiteWeights sites = new SiteWeights(rows);
        rows.addAll(sure);
        float[] weight = new float[rows.size()];
        for (int r = 0; r < weight.length; r++) {
            float whose = r < labelled ? sites.of(rows.get(r)) : settings.selfWeight();
            weight[r] = whose * (NewsData.isSpam(rows.get(r)) ? SPAM_WEIGHT : 1);
        }
        this.spam = new TextScoreFitter(NewsSettings.SPAM_SCORE, NewsData.LABELS, rows, weight, words);
        this.spamFold = folds(rows);
        List<Example> lines = lines(raw, data.headlines());
        float[] even = new float[lines.size()];
        Arrays.fill(even, 1);
        this.headline = new TextScoreFitter(
                NewsSettings.HEADLINE_SCORE, List.of(SENTENCE, NewsSettings.HEADLINE_SCORE), lines, even, words);
        this.headlineFold = folds(lines);
        if (settings.subject().isPresent()) {
            SubjectScoreTraining subjects = new SubjectScoreTraining(data, raw, settings.textRecipe(), seed);
            this.subject = Optional.of(subjects.fitter());
            this.subjectFold = folds(subjects.rows());
            this.otherPages = subjects.otherPages();
        } else {
            this.subject = Optional.empty();
            this.subjectFold = new int[0];
            this.otherPages = List.of();
        }
    }

    /** Trains the scores without a fold, or on all data if it is -1. */
    TextScorer without(int fold) {
        List<TextScoreFitter.Score> scores = new ArrayList<>();
        scores.add(spam.fit(others(spamFold, fold), seed));
        scores.add(headline.fit(others(headlineFold, fold), seed));
        subject.ifPresent(fitter -> scores.add(fitter.fit(others(subjectFold, fold), seed)));
        if (fold >= 0 && !auxiliary.isEmpty()) {
            return new WithoutAuxiliary(TextScoreFitter.together(scores).compact(features));
        }
        scores.addAll(auxiliary);
        return TextScoreFitter.together(scores).compact(auxiliary.isEmpty() ? features : 2 * features);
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

    /** Rows of pages, one for each that is not about geopolitics. */
    List<Example> otherPages() {
        return otherPages;
    }

    static int fold(String site) {
        return Math.floorMod(Long.hashCode(Tokenizer.hash(site)), FOLDS);
    }

    /** Returns headlines and an equal number of sentences of similar length, each as a separate text. */
    private static List<Example> lines(List<RawArticle> raw, List<String> headlines) {
        List<Example> lines = new ArrayList<>();
        SplittableRandom random = new SplittableRandom(17);
        for (RawArticle article : raw) {
            if (!article.title().isEmpty()) {
                lines.add(line(article.title(), NewsSettings.HEADLINE_SCORE, article.site()));
            }
            List<String> sentences = article.article().paragraphs().stream()
                    .map(article.article()::text)
                    .filter(text -> Sentences.isProse(text, 4))
                    .flatMap(text -> Sentences.of(text).stream())
                    .filter(text -> Sentences.words(text) >= 4 && Sentences.words(text) <= 20)
                    .toList();
            for (int i = 0; i < SENTENCES_AN_ARTICLE && !sentences.isEmpty(); i++) {
                String sentence = sentences.get(random.nextInt(sentences.size()));
                lines.add(line(sentence, SENTENCE, article.site()));
            }
        }
        for (int i = 0; i < headlines.size(); i += HEADLINE_SHARE) {
            lines.add(line(headlines.get(i), NewsSettings.HEADLINE_SCORE, ""));
        }
        return lines;
    }

    private static Example line(String text, String label, String site) {
        return new Example(Article.of(text, List.of(text)), 0, label, "", Sure.YES, site, 0);
    }

    private static int[] folds(List<Example> rows) {
        return rows.stream()
                .mapToInt(row -> row.site().isEmpty() ? -1 : fold(row.site()))
                .toArray();
    }

    private static int[] others(int[] folds, int fold) {
        return IntStream.range(0, folds.length)
                .filter(r -> fold < 0 || folds[r] != fold)
                .toArray();
    }
}

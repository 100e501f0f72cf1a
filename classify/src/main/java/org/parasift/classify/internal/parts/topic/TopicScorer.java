package org.parasift.classify.internal.parts.topic;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Reason;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.parts.language.LanguageIdentifier;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.topic.ArticleSubwords;
import org.parasift.features.internal.topic.ArticleWords;
import org.parasift.features.internal.vectors.Subwords;
import org.parasift.token.Tokenizer;

/**
 * Computes the log-odds that a story is on-topic, and the words behind them. Scoring allocates nothing, except in Persian.
 * Owned by one thread.
 *
 * <p>In the language of the word model, the result is the mean of both models' log-odds, but never far below the greater one,
 * so that an article is dropped only if they agree. In other languages it is the subword model's log-odds plus a margin.
 */
public final class TopicScorer {
    /** The most that the result may lie below either model's log-odds. */
    private static final double MAX_DISAGREEMENT = 1;

    /** From these log-odds of the word model, the article is kept whatever the slower subword model says. */
    private static final double CERTAIN = 3;

    private final LinearWeights weights;
    private final IdfTable idf;
    private final @Nullable SubwordModel second;
    private final ArticleWords words = new ArticleWords();
    private final ArticleSubwords subwords = new ArticleSubwords();
    private final AnalyzedPage respelled = new AnalyzedPage();
    private final double[] scratch = new double[1];

    /** The fraction of the last result that came from the word model. */
    private double wordShare;

    public TopicScorer(LinearWeights weights, IdfTable idf, @Nullable SubwordModel second) {
        this.weights = weights;
        this.idf = idf;
        this.second = second;
    }

    /** Returns the title and the first paragraphs that {@code story} selects, which suffice to identify their language. */
    public static String languageSample(AnalyzedPage page, String title, IntPredicate story) {
        StringBuilder text = new StringBuilder(title);
        for (int p = 0; p < page.paragraphs() && text.length() < LanguageIdentifier.MAX_LENGTH; p++) {
            if (story.test(p)) {
                text.append('\n').append(page.paragraphText(p));
            }
        }
        return text.toString();
    }

    /** Returns the log-odds for the paragraphs that {@code story} selects. */
    public double logit(AnalyzedPage page, String title, IntPredicate story, String language) {
        if (second != null && !second.usesWords(language)) {
            wordShare = 0;
            return bySubwords(second.weights(), spelled(page, language), spelled(title, language), story)
                    + second.margin(language);
        }
        weights.score(words.weigh(page, title, story, idf), scratch);
        double byWords = scratch[0];
        if (second == null || byWords >= CERTAIN) {
            wordShare = 1;
            return byWords;
        }
        double bySubwords = bySubwords(second.weights(), page, title, story);
        double mean = (byWords + bySubwords) / 2;
        double floor = Math.max(byWords, bySubwords) - MAX_DISAGREEMENT;
        wordShare = mean >= floor ? 0.5 : byWords > bySubwords ? 1 : 0;
        return Math.max(mean, floor);
    }

    /** Returns the subwords of a story. A model without a multilingual part has the word stems of the whole text instead. */
    public TopicTerms terms(AnalyzedPage page, IntPredicate story, String language) {
        if (second != null) {
            FoldedSubwords folded = second.weights();
            return folded.terms(subwords.count(spelled(page, language), "", story, folded.vocabulary()));
        }
        FeatureBuffer counts = words.count(page, "");
        return TopicTerms.of(
                IntStream.range(0, counts.size()).mapToLong(counts::key).toArray(),
                IntStream.range(0, counts.size())
                        .mapToDouble(i -> Math.sqrt(counts.value(i)))
                        .toArray());
    }

    /** Splits the log-odds into the contributions of words, largest first. The remainder is reported as {@code bias}. */
    public List<Reason> explain(AnalyzedPage page, String title, IntPredicate story, String language) {
        double logit = logit(page, title, story, language);
        return split(logit, spelled(page, language), spelled(title, language), story);
    }

    private List<Reason> split(double logit, AnalyzedPage page, String title, IntPredicate story) {
        double remainder = logit;
        Map<Long, Double> byStem = new HashMap<>();
        FeatureBuffer stems = words.weigh(page, title, story, idf);
        for (int i = 0; i < stems.size(); i++) {
            byStem.put(stems.key(i), wordShare * stems.value(i) * weights.weightOf(stems.key(i), 0));
        }
        Map<Long, Double> bySubword = new HashMap<>();
        if (second != null) {
            FoldedSubwords folded = second.weights();
            folded.contributions(subwords.count(page, title, story, folded.vocabulary()), 1 - wordShare, bySubword);
        }
        Set<String> distinct = new LinkedHashSet<>(words(title));
        IntStream.range(0, page.paragraphs()).filter(story).forEach(p -> distinct.addAll(words(page.paragraphText(p))));
        List<Reason> reasons = new ArrayList<>();
        AnalyzedPage single = new AnalyzedPage();
        for (String word : distinct) {
            single.open(word, Tokenizer.standard());
            double contribution = take(words.count(single, ""), byStem);
            if (second != null) {
                Subwords vocabulary = second.weights().vocabulary();
                contribution += take(subwords.count(single, "", paragraph -> true, vocabulary), bySubword);
            }
            if (contribution != 0) {
                reasons.add(new Reason("word:" + word, 1, contribution));
                remainder -= contribution;
            }
        }
        if (Math.abs(remainder) > 1e-6) {
            reasons.add(new Reason("bias", 1, remainder));
        }
        reasons.sort(Comparator.comparingDouble(reason -> -Math.abs(reason.contribution())));
        return reasons;
    }

    private AnalyzedPage spelled(AnalyzedPage page, String language) {
        return isRespelled(language) ? PersianSpelling.standard(page, respelled) : page;
    }

    private String spelled(String title, String language) {
        return isRespelled(language) ? PersianSpelling.standard(title) : title;
    }

    /** A model that was trained on Persian has learned the spelling of its examples. */
    private boolean isRespelled(String language) {
        return language.equals(PersianSpelling.LANGUAGE) && second != null && !second.usesWords(language);
    }

    private double bySubwords(FoldedSubwords folded, AnalyzedPage page, String title, IntPredicate story) {
        return folded.logit(subwords.count(page, title, story, folded.vocabulary()));
    }

    /** Returns the folded words of a text. In Chinese and Japanese, these are the subwords. */
    private List<String> words(String text) {
        List<String> found = new ArrayList<>(
                second == null ? List.of() : second.weights().vocabulary().words(text));
        Tokenizer.standard().tokenize(text).forEach(token -> found.add(token.text()));
        return found;
    }

    /** Removes and sums the contributions of a word's features, so that a shared feature counts for its first word. */
    private static double take(FeatureBuffer features, Map<Long, Double> contributions) {
        double sum = 0;
        for (int i = 0; i < features.size(); i++) {
            Double contribution = contributions.remove(features.key(i));
            sum += contribution == null ? 0 : contribution;
        }
        return sum;
    }
}

package org.parasift.train.internal.finetune;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.TopicModel;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.topic.ArticleWords;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.fit.LogisticRegression;
import org.parasift.train.internal.tuning.TopicSetting;

/**
 * Makes a model's topic filter agree with labelled articles. The filter is kept if it accepts the on-topic articles,
 * replaced if a topic model trained on them finds clearly more off-topic articles in cross-validation, and otherwise
 * disabled. The result is the base model with the chosen filter, and a description of the choice and its reason.
 */
record TopicFit(Model model, String description) {
    /** The fraction of on-topic articles that a filter may drop, to allow for borderline articles. */
    private static final double TOLERATED = 0.02;

    /** The same for a filter that drops {@value #MIN_ARTICLES} off-topic articles for each on-topic one. */
    private static final double TOLERATED_IF_USEFUL = 0.05;

    /** The minimum number of on-topic articles, of off-topic articles, and of additional off-topic articles found. */
    private static final int MIN_ARTICLES = 4;

    private static final int FOLDS = 4;
    private static final double COST = 10;

    /** The distance kept between the threshold and the least typical on-topic articles, as a factor of their probability. */
    private static final double MARGIN = 0.9;

    /** An article, whether any of its paragraphs is labelled on-topic, and whether the base model's filter drops it. */
    record Labelled(Article article, boolean onTopic, boolean rejected, boolean isEnglish) {}

    static TopicFit of(Model base, List<Labelled> articles) {
        if (!base.judgesSubject() || articles.isEmpty()) {
            return new TopicFit(base, base.judgesSubject() ? "filter kept" : "no filter");
        }
        long relevant = articles.stream().filter(Labelled::onTopic).count();
        long lost = articles.stream().filter(a -> a.rejected() && a.onTopic()).count();
        long rejected = articles.stream().filter(Labelled::rejected).count() - lost;
        boolean accepted = lost <= TOLERATED * relevant
                || (rejected >= MIN_ARTICLES * lost && lost <= Math.max(1, TOLERATED_IF_USEFUL * relevant));
        long found = accepted ? rejected : 0;
        List<Article> on = english(articles, true);
        List<Article> off = english(articles, false);
        // A new filter reads only English, so it must not replace one that serves the other articles.
        boolean isMostlyEnglish = 2 * (on.size() + off.size()) > articles.size();
        if (isMostlyEnglish && on.size() >= MIN_ARTICLES && off.size() >= found + MIN_ARTICLES) {
            Tokenizer tokenizer = ModelImpl.of(base).pipeline().extractor().tokenizer();
            List<TopicModel> folds = IntStream.range(0, FOLDS)
                    .mapToObj(fold -> fit(without(on, fold), without(off, fold), tokenizer))
                    .toList();
            double lowest = heldOut(on, folds)[(int) (TOLERATED * on.size())];
            double threshold = Math.min(0.5, MARGIN * lowest);
            long own = Arrays.stream(heldOut(off, folds))
                    .filter(probability -> probability < threshold)
                    .count();
            if (own >= found + MIN_ARTICLES && 2 * own >= off.size()) {
                return new TopicFit(
                        ModelImpl.of(base)
                                .withNewsTopic(fit(on, off, tokenizer)
                                        .withThreshold(threshold)
                                        .named("your topic")),
                        TopicSetting.LEARNED + " from " + on.size() + " on-topic and " + off.size()
                                + " off-topic articles"
                                + (on.size() + off.size() < articles.size()
                                        ? "; it checks only English articles"
                                        : ""));
            }
        }
        String drops = lost + " of " + relevant + " on-topic articles";
        return accepted
                ? new TopicFit(base, "filter kept; it drops " + drops)
                : new TopicFit(base.anySubject(), "filter disabled; it would drop " + drops);
    }

    /** Keeps or disables the filter for a table of single texts. Spam rows are no articles, so they teach no new filter. */
    static TopicFit ofTexts(Model base, List<Example> texts) {
        if (!base.judgesSubject()) {
            return new TopicFit(base, "no filter");
        }
        ParagraphClassifier classifier = ParagraphClassifier.of(base);
        List<Article> stories = TableArticles.stories(texts);
        long lost = stories.parallelStream()
                .filter(story -> classifier.classify(story).stream()
                        .anyMatch(verdict -> verdict.decision() == Decision.DROP && verdict.basis() == Basis.SUBJECT))
                .count();
        String drops = lost + " of " + stories.size() + (stories.size() == 1 ? " group" : " groups")
                + " of your on-topic texts";
        return lost <= TOLERATED_IF_USEFUL * stories.size()
                ? new TopicFit(base, "filter kept; it drops " + drops)
                : new TopicFit(base.anySubject(), "filter disabled; it would drop " + drops);
    }

    private static List<Article> english(List<Labelled> articles, boolean onTopic) {
        return articles.stream()
                .filter(labelled -> labelled.isEnglish() && labelled.onTopic() == onTopic)
                .map(Labelled::article)
                .toList();
    }

    private static List<Article> without(List<Article> articles, int fold) {
        return IntStream.range(0, articles.size())
                .filter(i -> i % FOLDS != fold)
                .mapToObj(articles::get)
                .toList();
    }

    /** Returns the out-of-fold probabilities of being on-topic, ascending. */
    private static double[] heldOut(List<Article> articles, List<TopicModel> folds) {
        return IntStream.range(0, articles.size())
                .mapToDouble(i -> folds.get(i % FOLDS)
                        .classify(articles.get(i), "")
                        .probability()
                        .orElseThrow())
                .sorted()
                .toArray();
    }

    private static TopicModel fit(List<Article> on, List<Article> off, Tokenizer tokenizer) {
        List<Article> all = new ArrayList<>(on);
        all.addAll(off);
        AnalyzedPage page = new AnalyzedPage();
        ArticleWords words = new ArticleWords();
        Map<Long, Integer> frequencies = new TreeMap<>();
        for (Article article : all) {
            page.open(article, tokenizer);
            FeatureBuffer counts = words.count(page, "");
            for (int i = 0; i < counts.size(); i++) {
                frequencies.merge(counts.key(i), 1, Integer::sum);
            }
        }
        // A word from a single article says nothing about other articles.
        frequencies.values().removeIf(frequency -> frequency < 2);
        long[] keys = frequencies.keySet().stream().mapToLong(Long::longValue).toArray();
        IdfTable idf = IdfTable.learned(
                keys, frequencies.values().stream().mapToInt(Integer::intValue).toArray(), all.size());
        LogisticRegression regression = new LogisticRegression();
        for (int a = 0; a < all.size(); a++) {
            page.open(all.get(a), tokenizer);
            FeatureBuffer vector = words.weigh(page, "", idf);
            // Tribuo refuses an example without features, so each has a spare one that is 0.
            SortedMap<Integer, Double> features = new TreeMap<>(Map.of(keys.length, 0.0));
            for (int i = 0; i < vector.size(); i++) {
                int feature = Arrays.binarySearch(keys, vector.key(i));
                if (feature >= 0) {
                    features.put(feature, (double) vector.value(i));
                }
            }
            regression.add(a < on.size(), features);
        }
        LogisticRegression.Fit fit = regression.fit(keys.length, COST, (float) on.size() / off.size());
        return TopicModel.of(fit.bias(), keys, fit.weights(), idf, 0.5, 0.5);
    }
}

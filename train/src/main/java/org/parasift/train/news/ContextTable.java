package org.parasift.train.news;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import org.parasift.classify.ContextRows;
import org.parasift.classify.Model;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.ColumnTable;

/**
 * The training data of the second trees: paragraphs with the first scores of their surroundings, in one table for site spam and
 * in one for prose of other stories. One model gives all first scores, so only articles that it was not trained on belong here.
 */
final class ContextTable {
    /** Columns that depend on words: the first scores include them already, and with them trees learn single sites by heart. */
    private static final Pattern HIDDEN =
            Pattern.compile("(text:(spam|headline|other-subjects)|cues:|position:|memory:|shape:folded).*");

    /**
     * In an article with {@code n} times as many lines of spam as of the story, a line of the story has the weight {@code n}, up to
     * this: else few wrong lines of the story would cost less than they gain among the spam.
     */
    private static final double MOST_BALANCE = 8;

    /**
     * Of the easy paragraphs, whose first score leaves hardly a doubt that they belong to the story, one in so many is used, with the
     * weight of all.
     */
    private static final int EASY_SHARE = 10;

    private static final float EASY_SPAM = -5;
    private static final float OBVIOUS_SPAM = 4;
    private static final float EASY_FOREIGN = -4;

    /** Weight of prose of other stories, which is rare even in the synthetic articles and known nowhere else. */
    private static final float WEIGHT_OF_FOREIGN = 3;

    /** Weight of the story's own prose in real articles, where it is learned against that of others. */
    private static final float WEIGHT_OF_OWN = 0.5f;

    private static final float WEIGHT_OF_WEB_PROSE = 0.05f;

    private final ContextRows context;
    private final ColumnTable siteSpam;
    private final ColumnTable foreignProse;
    private final int firstScore;
    private final int firstForeign;
    private int easy;
    private int easyForeign;

    /** @param first gives first scores */
    ContextTable(Model first) {
        List<String> columns = first.secondColumns();
        context = new ContextRows(first);
        siteSpam = new ColumnTable(columns, HIDDEN);
        foreignProse = new ColumnTable(columns, HIDDEN);
        firstScore = columns.indexOf(ContextRows.FIRST_SCORE);
        firstForeign = columns.indexOf(ContextRows.FIRST_FOREIGN_SCORE);
    }

    /** Rows that tell site spam, the second label, from the story. */
    ColumnTable siteSpam() {
        return siteSpam;
    }

    /** Rows that tell prose of other stories, the second label, from the story's own. */
    ColumnTable foreignProse() {
        return foreignProse;
    }

    /** Adds labelled articles. */
    void add(List<Example> rows, ToDoubleFunction<Example> weight) {
        add(rows, weight, WEIGHT_OF_OWN, false);
    }

    /** Adds web pages, whose noisier labels count less for both scores. */
    void addWebPages(List<Example> rows, ToDoubleFunction<Example> weight) {
        add(rows, weight, WEIGHT_OF_WEB_PROSE, false);
    }

    /** Adds articles with paragraphs of other stories in them. */
    void addSpliced(List<Example> rows, double weight) {
        add(rows, row -> weight, 1, true);
    }

    /** Adds synthetic pages, for site spam only: much of a page's menu is about other stories. */
    void addPages(List<Example> rows, double weight) {
        add(rows, row -> weight, 0, false);
    }

    private void add(List<Example> rows, ToDoubleFunction<Example> weight, float ownWeight, boolean spliced) {
        Map<String, Double> balance = balance(rows);
        for (List<Example> article : Example.byArticle(rows).values()) {
            context.open(article.get(0).article());
            // Joined lines are one training row, which is on-topic if any of them is.
            Map<Integer, Example> joined = new LinkedHashMap<>();
            article.stream()
                    .filter(Example::counts)
                    .forEach(row -> joined.merge(
                            context.group(row.paragraph()), row, (old, next) -> NewsData.isSpam(old) ? next : old));
            for (Example row : joined.values()) {
                float[] numbers = context.row(row.paragraph());
                boolean spam = NewsData.isSpam(row);
                boolean isEasy = spam ? numbers[firstScore] > OBVIOUS_SPAM : numbers[firstScore] < EASY_SPAM;
                easy += isEasy ? 1 : 0;
                if (!isEasy || easy % EASY_SHARE == 0) {
                    double times = spam ? 1 : balance.getOrDefault(row.article().id(), 1.0);
                    siteSpam.add(
                            numbers, spam, (float) (weight.applyAsDouble(row) * times * (isEasy ? EASY_SHARE : 1)));
                }
                boolean foreign = spliced && row.kind().equals(SyntheticArticles.BLURB);
                if (foreign || !spam) {
                    addForeign(numbers, foreign, ownWeight);
                }
            }
        }
    }

    private void addForeign(float[] numbers, boolean foreign, float weight) {
        boolean isEasy = !foreign && numbers[firstForeign] < EASY_FOREIGN;
        easyForeign += isEasy ? 1 : 0;
        if (!isEasy || easyForeign % EASY_SHARE == 0) {
            foreignProse.add(numbers, foreign, foreign ? WEIGHT_OF_FOREIGN : isEasy ? EASY_SHARE * weight : weight);
        }
    }

    /** The weight of the story's lines by article: the number of lines of spam for each of them, from 1 to {@link #MOST_BALANCE}. */
    private static Map<String, Double> balance(List<Example> rows) {
        Map<String, int[]> counts = new HashMap<>();
        for (Example row : rows) {
            if (row.counts()) {
                counts.computeIfAbsent(row.article().id(), id -> new int[2])[NewsData.isSpam(row) ? 1 : 0]++;
            }
        }
        Map<String, Double> balance = new HashMap<>();
        counts.forEach((id, count) ->
                balance.put(id, Math.max(1, Math.min(MOST_BALANCE, count[1] / (double) Math.max(1, count[0])))));
        return balance;
    }
}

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
 * Holds the second-stage training rows, in one table for boilerplate and one for text from unrelated articles. One
 * model gives all first-stage scores, so add only articles that it was not trained on.
 */
final class ContextTable {
    /** Word-based columns. The first-stage scores already include them, and they let the trees memorize sites. */
    private static final Pattern HIDDEN =
            Pattern.compile("(text:(spam|headline|other-subjects)|cues:|position:|memory:|shape:folded).*");

    /** Caps the weight of story lines, which is the article's ratio of spam to story so that losing them stays costly. */
    private static final double MOST_BALANCE = 8;

    /** One in this many clear story paragraphs is used, with a correspondingly higher weight. */
    private static final int EASY_SHARE = 10;

    private static final float EASY_SPAM = -5;
    private static final float OBVIOUS_SPAM = 4;
    private static final float EASY_FOREIGN = -4;

    /** The weight of unrelated text, which occurs only in synthetic articles and is rare even there. */
    private static final float WEIGHT_OF_FOREIGN = 3;

    /** The weight of real story text as the negative class for unrelated text. */
    private static final float WEIGHT_OF_OWN = 0.5f;

    private static final float WEIGHT_OF_WEB_PROSE = 0.05f;

    private final ContextRows context;
    private final ColumnTable siteSpam;
    private final ColumnTable foreignProse;
    private final int firstScore;
    private final int firstForeign;
    private int easy;
    private int easyForeign;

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

    /** Returns each article's ratio of spam lines to story lines, from 1 to {@link #MOST_BALANCE}. */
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

package org.parasift.train.news;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import org.parasift.classify.ContextRows;
import org.parasift.classify.Model;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.ColumnTable;

/**
 * Holds the training rows of the second stage, in one table for boilerplate and one for text from unrelated articles. One
 * model gives all first-stage scores, so only articles that it was not trained on belong here.
 */
final class ContextTable {
    /** Columns that identify sites rather than describe boilerplate. */
    private static final Pattern HIDDEN = Pattern.compile("(text:other-subjects|memory:|shape:folded).*");

    /** From wording and position, the trees for unrelated text would learn artefacts of the synthetic articles. */
    private static final Pattern HIDDEN_FROM_FOREIGN =
            Pattern.compile("(text:(spam|headline|other-subjects)|cues:|position:|memory:|shape:folded).*");

    /**
     * In an article with {@code n} spam lines per story line, a story line has the weight {@code n}, up to this limit.
     * Otherwise the many spam lines of a page would outvote it.
     */
    private static final double MAX_BALANCE = 8;

    /** Lighter rows are sampled in proportion to their weight, which keeps the expected loss and saves time. */
    private static final double MIN_WEIGHT = 0.5;

    /** The same for rows that the first stage already gets right by a margin of {@link #EASY}. */
    private static final double MIN_EASY_WEIGHT = 2.5;

    private static final float EASY = 1.5f;
    private static final float EASY_FOREIGN = -4;

    /** The weight of text from unrelated articles, which is rare even in the synthetic articles. */
    private static final float WEIGHT_OF_FOREIGN = 3;

    /** The weight of a real article's own prose in the table for unrelated text. */
    private static final float WEIGHT_OF_OWN = 0.5f;

    private static final float WEIGHT_OF_WEB_PROSE = 0.05f;

    /** The rows that separate boilerplate from the story. */
    final ColumnTable siteSpam;

    /** The rows that separate unrelated text from the story. */
    final ColumnTable foreignProse;

    private final ContextRows context;
    private final int firstScore;
    private final int firstForeign;
    private final SplittableRandom random;

    /** Creates empty tables whose first-stage scores come from {@code first}. */
    ContextTable(Model first, long seed) {
        random = new SplittableRandom(seed);
        List<String> columns = first.secondColumns();
        context = new ContextRows(first);
        siteSpam = new ColumnTable(columns, HIDDEN);
        foreignProse = new ColumnTable(columns, HIDDEN_FROM_FOREIGN);
        firstScore = columns.indexOf(ContextRows.FIRST_SCORE);
        firstForeign = columns.indexOf(ContextRows.FIRST_FOREIGN_SCORE);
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
        for (List<Example> article : Example.byArticle(rows).values()) {
            List<Example> counted = article.stream().filter(Example::counts).toList();
            long spamLines = counted.stream().filter(NewsData::isSpam).count();
            double spamPerStory = spamLines / (double) Math.max(1, counted.size() - spamLines);
            double balance = Math.max(1, Math.min(MAX_BALANCE, spamPerStory));
            context.open(article.get(0).article());
            // Joined lines are one training row, which is on-topic if any of them is.
            Map<Integer, Example> joined = new LinkedHashMap<>();
            for (Example row : counted) {
                joined.merge(context.group(row.paragraph()), row, (old, next) -> NewsData.isSpam(old) ? next : old);
            }
            for (Example row : joined.values()) {
                float[] numbers = context.row(row.paragraph());
                boolean spam = NewsData.isSpam(row);
                boolean isEasy = spam ? numbers[firstScore] > EASY : numbers[firstScore] < -EASY;
                double balanced = weight.applyAsDouble(row) * (spam ? 1 : balance);
                sample(siteSpam, numbers, spam, balanced, isEasy ? MIN_EASY_WEIGHT : MIN_WEIGHT);
                boolean foreign = spliced && row.kind().equals(SyntheticArticles.BLURB);
                if (foreign || !spam) {
                    double min = !foreign && numbers[firstForeign] < EASY_FOREIGN ? 2 * MIN_EASY_WEIGHT : MIN_WEIGHT;
                    sample(foreignProse, numbers, foreign, foreign ? WEIGHT_OF_FOREIGN : ownWeight, min);
                }
            }
        }
    }

    private void sample(ColumnTable table, float[] row, boolean spam, double weight, double minWeight) {
        if (random.nextDouble() * minWeight < weight) {
            table.add(row, spam, (float) Math.max(weight, minWeight));
        }
    }
}

package org.parasift.train.news.internal.builtin;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;
import org.parasift.classify.ContextRows;
import org.parasift.classify.Model;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.ColumnTable;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.examples.Kinds;
import org.parasift.train.news.internal.examples.NewsExamples;

/**
 * Holds the training rows of the second stage, in one table for boilerplate and one for text from unrelated articles. One
 * model gives all first-stage scores, so only articles that it was not trained on belong here.
 */
@SuppressWarnings("deprecation") // the released trainers of trees need their rows
public final class ContextTable {

    private final ColumnTable siteSpam;
    private final ColumnTable foreignProse;
    private final Settings settings;
    private final ContextRows context;
    private final int firstScore;
    private final int firstForeign;
    private final SplittableRandom random;

    /** Creates empty tables whose first-stage scores come from {@code first}. */
    public ContextTable(Model first, Settings settings, long seed) {
        this.settings = settings;
        random = new SplittableRandom(seed);
        List<String> columns = first.secondColumns();
        context = new ContextRows(first);
        siteSpam = new ColumnTable(columns);
        foreignProse = new ColumnTable(columns);
        firstScore = columns.indexOf(ContextRows.FIRST_SCORE);
        firstForeign = columns.indexOf(ContextRows.FIRST_FOREIGN_SCORE);
    }

    /** Returns the rows that separate boilerplate from the story. */
    public ColumnTable siteSpam() {
        return siteSpam;
    }

    /** Returns the rows that separate unrelated text from the story. */
    public ColumnTable foreignProse() {
        return foreignProse;
    }

    /** Adds labelled articles. */
    public void add(List<Example> rows, ToDoubleFunction<Example> weight) {
        add(rows, weight, settings.floatNumber("second-stage.unrelated.story-weight"), false);
    }

    /** Adds web pages, whose noisier labels count less for both scores. */
    public void addWebPages(List<Example> rows, ToDoubleFunction<Example> weight) {
        add(rows, weight, settings.floatNumber("second-stage.unrelated.web-story-weight"), false);
    }

    /** Adds articles with paragraphs of other stories in them. */
    public void addSpliced(List<Example> rows, double weight) {
        add(rows, row -> weight, settings.floatNumber("second-stage.unrelated.spliced-story-weight"), true);
    }

    /** Adds synthetic pages, for site spam only: much of a page's menu is about other stories. */
    public void addPages(List<Example> rows, double weight) {
        add(rows, row -> weight, 0, false);
    }

    private void add(List<Example> rows, ToDoubleFunction<Example> weight, float ownWeight, boolean spliced) {
        double maxBalance = settings.number("second-stage.boilerplate.max-story-weight");
        float foreignWeight = settings.floatNumber("second-stage.unrelated.inserted-weight");
        Sampling boilerplate = sampling("second-stage.boilerplate");
        Sampling unrelated = sampling("second-stage.unrelated");
        for (List<Example> article : Example.byArticle(rows).values()) {
            List<Example> counted = article.stream().filter(Example::counts).toList();
            long spamLines = counted.stream().filter(NewsExamples::isSpam).count();
            double spamPerStory = spamLines / (double) Math.max(1, counted.size() - spamLines);
            double balance = Math.max(1, Math.min(maxBalance, spamPerStory));
            context.open(article.get(0).article());
            // Joined lines are one training row, which is on-topic if any of them is.
            Map<Integer, Example> joined = new LinkedHashMap<>();
            for (Example row : counted) {
                joined.merge(context.group(row.paragraph()), row, (old, next) -> NewsExamples.isSpam(old) ? next : old);
            }
            for (Example row : joined.values()) {
                float[] numbers = context.row(row.paragraph());
                boolean spam = NewsExamples.isSpam(row);
                float margin = spam ? numbers[firstScore] : -numbers[firstScore];
                double balanced = weight.applyAsDouble(row) * (spam ? 1 : balance);
                sample(siteSpam, numbers, spam, balanced, boilerplate.minWeight(margin));
                if (spliced && row.kind().equals(Kinds.BLURB)) {
                    sample(foreignProse, numbers, true, foreignWeight, unrelated.weight());
                } else if (!spam) {
                    sample(foreignProse, numbers, false, ownWeight, unrelated.minWeight(-numbers[firstForeign]));
                }
            }
        }
    }

    /** The weights below which rows are sampled in proportion to their weight, which keeps the expected loss. */
    private record Sampling(double weight, float easyMargin, double easyWeight) {
        /** Returns the weight for a row that the first stage gets right by a margin, in log-odds. */
        double minWeight(float margin) {
            return margin > easyMargin ? easyWeight : weight;
        }
    }

    private Sampling sampling(String ensemble) {
        return new Sampling(
                settings.number("second-stage.sampling-weight"),
                settings.floatNumber(ensemble + ".easy-margin"),
                settings.number(ensemble + ".easy-sampling-weight"));
    }

    private void sample(ColumnTable table, float[] row, boolean spam, double weight, double minWeight) {
        if (random.nextDouble() * minWeight < weight) {
            table.add(row, spam, (float) Math.max(weight, minWeight));
        }
    }
}

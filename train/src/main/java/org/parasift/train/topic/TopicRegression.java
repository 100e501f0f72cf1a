package org.parasift.train.topic;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.parasift.features.Page;
import org.parasift.text.MarkdownText;
import org.parasift.text.ParagraphSplitter;
import org.parasift.token.Tokenizer;
import org.parasift.train.fit.TwoClassRegression;

/** Turns labelled articles into the rows of a logistic regression, and solves it. */
final class TopicRegression {
    /** A borderline article is a row of each class, with these weights. It should be kept, but not confidently. */
    private static final double BORDERLINE_ON_TOPIC = 0.4;

    private static final double BORDERLINE_OFF_TOPIC = 0.1;

    /** Each article is also a row of its first words without the title, with this weight. */
    private static final double LEAD_WEIGHT = 0.15;

    private static final int LEAD_WORDS = 50;
    private static final Pattern WORD = Pattern.compile("\\S+");

    @SuppressWarnings("ArrayRecordComponent") // Rows are never compared.
    record Row(int[] columns, float[] values) {}

    private TopicRegression() {}

    /** Returns one weight per column, given a function from an open article and its title to its features. */
    static double[] fit(
            List<TopicArticle> articles, int columns, BiFunction<Page, String, Row> features, double cost, long seed) {
        TwoClassRegression regression = new TwoClassRegression(columns);
        Page page = new Page();
        for (TopicArticle article : articles) {
            add(regression, features.apply(open(article.text(), page), article.title()), article);
            add(regression, features.apply(open(lead(article.text()), page), ""), article.scaled(LEAD_WEIGHT));
        }
        return regression.fit(cost, seed);
    }

    static Page open(String text, Page page) {
        page.open(MarkdownText.plain(ParagraphSplitter.split("", text)), Tokenizer.standard());
        return page;
    }

    /** Returns the first words of a text. */
    static String lead(String text) {
        Optional<MatchResult> last =
                WORD.matcher(text).results().skip(LEAD_WORDS - 1).findFirst();
        return last.map(word -> text.substring(0, word.end())).orElse(text);
    }

    private static void add(TwoClassRegression regression, Row row, TopicArticle article) {
        if (article.label() == TopicLabel.BORDERLINE) {
            regression.add(row.columns, row.values, true, article.weight() * BORDERLINE_ON_TOPIC);
            regression.add(row.columns, row.values, false, article.weight() * BORDERLINE_OFF_TOPIC);
        } else {
            regression.add(row.columns, row.values, article.label() == TopicLabel.GEOPOLITICS, article.weight());
        }
    }
}

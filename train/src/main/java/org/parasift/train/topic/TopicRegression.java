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
import org.parasift.train.internal.settings.Settings;

/** Turns labelled articles into the rows of a logistic regression, and solves it. */
final class TopicRegression {
    private static final Pattern WORD = Pattern.compile("\\S+");

    @SuppressWarnings("ArrayRecordComponent") // Rows are never compared.
    record Row(int[] columns, float[] values) {}

    private TopicRegression() {}

    /** Returns one weight per column, given a function from an open article and its title to its features. */
    static double[] fit(
            List<TopicArticle> articles,
            int columns,
            BiFunction<Page, String, Row> features,
            double cost,
            Settings settings) {
        double leadWeight = settings.number("topic.lead.weight");
        TwoClassRegression regression = new TwoClassRegression(columns);
        Page page = new Page();
        for (TopicArticle article : articles) {
            add(regression, features.apply(open(article.text(), page), article.title()), article, settings);
            String lead = lead(article.text(), settings);
            add(regression, features.apply(open(lead, page), ""), article.scaled(leadWeight), settings);
        }
        return regression.fit(cost, settings.seed());
    }

    static Page open(String text, Page page) {
        page.open(MarkdownText.plain(ParagraphSplitter.split("", text)), Tokenizer.standard());
        return page;
    }

    /** Returns the first words of a text. */
    static String lead(String text, Settings settings) {
        Optional<MatchResult> last = WORD.matcher(text)
                .results()
                .skip(settings.integer("topic.lead.size") - 1L)
                .findFirst();
        return last.map(word -> text.substring(0, word.end())).orElse(text);
    }

    private static void add(TwoClassRegression regression, Row row, TopicArticle article, Settings settings) {
        if (article.label() == TopicLabel.BORDERLINE) {
            double onTopic = settings.number("topic.borderline.on-topic-weight");
            double offTopic = settings.number("topic.borderline.off-topic-weight");
            regression.add(row.columns, row.values, true, article.weight() * onTopic);
            regression.add(row.columns, row.values, false, article.weight() * offTopic);
        } else {
            regression.add(row.columns, row.values, article.label() == TopicLabel.GEOPOLITICS, article.weight());
        }
    }
}

package org.parasift.train.internal.topic;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.text.ParagraphSplitter;
import org.parasift.text.internal.MarkdownText;
import org.parasift.token.Tokenizer;
import org.parasift.train.internal.fit.TwoClassRegression;
import org.parasift.train.internal.settings.Settings;

/** Turns labelled articles into the rows of a logistic regression, and solves it. */
public final class TopicRegression {
    private static final Pattern WORD = Pattern.compile("\\S+");

    @SuppressWarnings("ArrayRecordComponent") // Rows are never compared.
    record Row(int[] columns, float[] values) {
        double dot(double[] weights) {
            double sum = 0;
            for (int i = 0; i < columns.length; i++) {
                sum += values[i] * weights[columns[i]];
            }
            return sum;
        }
    }

    public record Prediction(TopicArticle article, double logit) {}

    private record Encoded(TopicArticle article, Row whole, Row lead) {}

    private final List<Encoded> encoded = new ArrayList<>();
    private final int columns;
    private final double cost;
    private final Settings settings;

    /** Encodes the articles, given a function from an open article and its title to its features. */
    TopicRegression(
            List<TopicArticle> articles,
            int columns,
            BiFunction<AnalyzedPage, String, Row> features,
            double cost,
            Settings settings) {
        this.columns = columns;
        this.cost = cost;
        this.settings = settings;
        AnalyzedPage page = new AnalyzedPage();
        for (TopicArticle article : articles) {
            Row whole = features.apply(open(article.text(), page), article.title());
            Row lead = features.apply(open(lead(article.text(), settings), page), "");
            encoded.add(new Encoded(article, whole, lead));
        }
    }

    /** Returns one weight per column. */
    double[] fit() {
        return fitWithout(article -> false);
    }

    /** Scores each selected article with weights that were fitted without its fold. The other articles always train. */
    public List<Prediction> crossValidate(Predicate<TopicArticle> selected, int folds) {
        List<Prediction> predictions = new ArrayList<>();
        for (int fold = 0; fold < folds; fold++) {
            int current = fold;
            Predicate<TopicArticle> heldOut =
                    selected.and(article -> Math.floorMod(article.id().hashCode(), folds) == current);
            double[] weights = fitWithout(heldOut);
            encoded.stream()
                    .filter(one -> heldOut.test(one.article))
                    .forEachOrdered(one -> predictions.add(new Prediction(one.article, one.whole.dot(weights))));
        }
        return predictions;
    }

    private double[] fitWithout(Predicate<TopicArticle> heldOut) {
        double leadWeight = settings.number("topic.lead.weight");
        TwoClassRegression regression = new TwoClassRegression(columns);
        for (Encoded one : encoded) {
            if (!heldOut.test(one.article)) {
                add(regression, one.whole, one.article);
                add(regression, one.lead, one.article.scaled(leadWeight));
            }
        }
        return regression.fit(cost, settings.seed());
    }

    static AnalyzedPage open(String text, AnalyzedPage page) {
        page.open(MarkdownText.plain(ParagraphSplitter.split("", text)), Tokenizer.standard());
        return page;
    }

    /** Returns the first words of a text. */
    public static String lead(String text, Settings settings) {
        Optional<MatchResult> last = WORD.matcher(text)
                .results()
                .skip(settings.integer("topic.lead.size") - 1L)
                .findFirst();
        return last.map(word -> text.substring(0, word.end())).orElse(text);
    }

    private void add(TwoClassRegression regression, Row row, TopicArticle article) {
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

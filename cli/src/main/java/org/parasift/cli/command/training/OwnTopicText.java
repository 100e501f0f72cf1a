package org.parasift.cli.command.training;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.cli.output.ScoreTable;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.Wording;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.metrics.Binomial;
import org.parasift.train.internal.text.TextTable;
import org.parasift.train.internal.topic.OperatingPoint;
import org.parasift.train.internal.topic.OwnTopicModel;

/** Formats the result of {@code train-topic}. */
final class OwnTopicText {
    private static final double TWO_SIDED_95 = 0.975;

    private OwnTopicText() {}

    /** Returns the summary; {@code recallGiven} says whether the user chose the recall. */
    static String of(List<String> source, OwnTopicModel result, boolean recallGiven, Wording wording) {
        TopicModel filter = NewsModel.topicOf(result.model()).orElseThrow();
        OperatingPoint selected = result.selected();
        StringBuilder text = new StringBuilder("topic     " + filter.name()
                + (source.isEmpty() ? "" : " (" + String.join(", ", source) + ")") + "\n"
                + "languages " + languages(filter) + "\n"
                + "held out  5 folds; near-duplicate articles stay together\n\n"
                + "on-topic articles kept      " + fraction(result.onTopic() - selected.lost(), result.onTopic())
                + "off-topic articles dropped  "
                + fraction(result.offTopic() - selected.offTopicKept(), result.offTopic())
                + "\n");
        if (selected.threshold() == 0 && result.points().size() == 1) {
            text.append("threshold 0, so the filter drops no article\n");
        } else {
            table(text, result);
            text.append("\nthreshold " + threshold(selected) + " aims to keep " + percent(selected.recall())
                    + " of on-topic articles"
                    + (recallGiven ? "" : ", which " + result.support() + " distinct examples support") + "\n"
                    + "          " + advice(result) + "\n");
        }
        result.warnings().forEach(warning -> text.append("warning   " + warning.in(wording) + "\n"));
        return text.toString();
    }

    private static String languages(TopicModel filter) {
        return filter.languages().isEmpty()
                ? "none"
                : String.join(", ", filter.languages()) + "; articles in others are kept as not-checked";
    }

    private static String fraction(int count, int total) {
        Scores.Interval interval = new Scores.Interval(
                Binomial.lowerBound(count, total, TWO_SIDED_95), Binomial.upperBound(count, total, TWO_SIDED_95));
        return count + " of " + total + ", recall " + ScoreTable.withInterval((double) count / total, interval) + "\n";
    }

    private static void table(StringBuilder text, OwnTopicModel result) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("threshold", "aims to keep", "on-topic lost", "off-topic kept"));
        for (OperatingPoint point : result.points()) {
            rows.add(List.of(
                    threshold(point) + (point.equals(result.selected()) ? " (saved)" : ""),
                    (point.supported() ? "" : "(extrapolated) ") + percent(point.recall()),
                    part(point.lost(), result.onTopic()),
                    part(point.offTopicKept(), result.offTopic())));
        }
        TextTable.append(text, rows);
    }

    /** Takes the next higher threshold as the example, or else the next lower one. */
    private static String advice(OwnTopicModel result) {
        List<OperatingPoint> points = result.points();
        if (points.size() == 1) {
            return "to use another, add --topic-threshold to clean; lower values keep more";
        }
        int selected = points.indexOf(result.selected());
        OperatingPoint example = points.get(selected + 1 < points.size() ? selected + 1 : selected - 1);
        return "to use another, clean with --topic-threshold " + threshold(example) + ", or train with --recall "
                + NumberFormats.plain(example.recall());
    }

    private static String part(int count, int total) {
        return count + " (" + NumberFormats.percentOf(count, total) + ")";
    }

    private static String threshold(OperatingPoint point) {
        return NumberFormats.fixed(point.threshold(), 4);
    }

    private static String percent(double recall) {
        return BigDecimal.valueOf(recall).movePointRight(2).stripTrailingZeros().toPlainString() + "%";
    }
}

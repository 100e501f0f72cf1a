package org.parasift.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.eval.ConfusionCounts;
import org.parasift.train.internal.text.TextTable;
import org.parasift.train.internal.threshold.TestRows;
import org.parasift.train.internal.threshold.ThresholdTrial;

/** Formats what cleaning does with articles that are labelled as a whole. The counts are those of {@code on-topic}. */
public final class TopicText {
    private static final String LOST = "relevant lost";
    private static final String KEPT = "others kept";

    private TopicText() {}

    /** Describes the data, with the articles that are left out or bias the counts. */
    public static String data(ThresholdTrial relevant, String models) {
        TestRows test = relevant.test();
        ConfusionCounts counts = relevant.current();
        return "data      " + test.corpus().name() + ": "
                + NumberFormats.count(test.rows().size(), "article") + ", "
                + NumberFormats.grouped(counts.positives()) + " of them relevant\n"
                + LabelTuningText.excluded(test, models);
    }

    /** Formats the result of the model as it is. */
    public static String current(ThresholdTrial relevant) {
        ConfusionCounts counts = relevant.current();
        return "threshold " + threshold(relevant.ownThreshold()) + "\n"
                + "lost      " + lost(counts) + " relevant articles\n"
                + "kept      " + kept(counts) + " other articles\n";
    }

    /** Formats the counts at several thresholds, each with any note. A model without a filter has no table. */
    public static String table(SortedMap<Double, ConfusionCounts> counts, Map<Double, String> notes) {
        if (counts.isEmpty()) {
            return "";
        }
        List<List<String>> rows = new ArrayList<>(List.of(List.of("--topic-threshold", LOST, KEPT)));
        counts.forEach((threshold, at) -> rows.add(List.of(
                NumberFormats.plain(threshold)
                        + (notes.containsKey(threshold) ? " (" + notes.get(threshold) + ")" : ""),
                share(at.falseNegatives(), at.positives()),
                share(at.falsePositives(), at.negatives()))));
        StringBuilder text = new StringBuilder("\nWhat clean does with the articles at each threshold\n");
        TextTable.append(text, rows);
        return text.toString();
    }

    /** Formats the counts of two models, at their own thresholds and at those that both have counts for. */
    public static String comparison(
            ThresholdTrial a,
            ThresholdTrial b,
            SortedMap<Double, ConfusionCounts> ofA,
            SortedMap<Double, ConfusionCounts> ofB) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("threshold", "A: " + LOST, KEPT, "B: " + LOST, KEPT));
        rows.add(row("their own", a.current(), b.current()));
        ofA.forEach((threshold, first) -> Optional.ofNullable(ofB.get(threshold))
                .ifPresent(second -> rows.add(row(NumberFormats.plain(threshold), first, second))));
        StringBuilder text = new StringBuilder("threshold A: " + threshold(a.ownThreshold()) + "; B: "
                + threshold(b.ownThreshold()) + "\n\nWhat clean does with the articles\n");
        TextTable.append(text, rows);
        return text + "\n";
    }

    private static List<String> row(String threshold, ConfusionCounts a, ConfusionCounts b) {
        return List.of(
                threshold,
                share(a.falseNegatives(), a.positives()),
                share(a.falsePositives(), a.negatives()),
                share(b.falseNegatives(), b.positives()),
                share(b.falsePositives(), b.negatives()));
    }

    private static String threshold(OptionalDouble threshold) {
        return threshold.isPresent() ? NumberFormats.plain(threshold.getAsDouble()) : "none, the topic filter is off";
    }

    private static String lost(ConfusionCounts counts) {
        return NumberFormats.grouped(counts.falseNegatives()) + " of " + NumberFormats.grouped(counts.positives());
    }

    private static String kept(ConfusionCounts counts) {
        return NumberFormats.grouped(counts.falsePositives()) + " of " + NumberFormats.grouped(counts.negatives());
    }

    private static String share(long part, long all) {
        return all == 0
                ? "-"
                : NumberFormats.grouped(part) + " (" + NumberFormats.percent((double) part / all, 1) + ")";
    }
}

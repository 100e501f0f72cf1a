package org.parasift.cli.output;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.MultiLabelModel;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.internal.text.LabelTable;
import org.parasift.train.internal.text.TextTable;

/** Formats the results of multi-label models. */
public final class MultiLabelText {
    private MultiLabelText() {}

    /** Describes how a model selects labels. */
    public static String rule(MultiLabelModel model) {
        Map<String, Double> set = MultiLabelClassifier.of(model).thresholds();
        String start = set.isEmpty() ? "a label" : TrainingText.setThresholds(set) + "; any other";
        return start + " applies from a probability of " + NumberFormats.score(model.threshold())
                + (model.predictsAtLeastOneLabel() ? "; otherwise the most probable one does" : "");
    }

    /** Formats the averages, and the scores of the most frequent labels. */
    public static String scores(MultiLabelScores scores, int maxLabels) {
        StringBuilder text = new StringBuilder("How well the labels are predicted overall (1 is perfect)\n");
        TextTable.append(
                text,
                List.of(
                        List.of("micro F1", NumberFormats.score(scores.microF1())),
                        List.of("macro F1", NumberFormats.score(scores.macroF1())),
                        List.of("all labels right", NumberFormats.score(scores.subsetAccuracy()))));
        LabelTable table = new LabelTable("F1", "texts");
        scores.perLabel().entrySet().stream()
                .sorted(Comparator.comparingLong(label -> -label.getValue().actual()))
                .limit(maxLabels)
                .forEach(label -> {
                    MultiLabelScores.Counts of = label.getValue();
                    table.add(label.getKey(), of.precision(), of.recall(), of.f1(), of.actual());
                });
        text.append("\nHow well each label is predicted\n" + table + "\n");
        int omitted = scores.perLabel().size() - maxLabels;
        return text + (omitted > 0 ? "and " + NumberFormats.count(omitted, "rarer label") + "\n" : "");
    }
}

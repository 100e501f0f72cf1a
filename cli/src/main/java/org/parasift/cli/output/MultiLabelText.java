package org.parasift.cli.output;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.parasift.classify.MultiLabelModel;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.result.TrainingOutput;
import org.parasift.train.internal.text.LabelTable;
import org.parasift.train.internal.text.TextTable;

/** Formats the results of multi-label models. */
public final class MultiLabelText {
    /** The training summary lists only this many labels; the metrics file has all of them. */
    private static final int SUMMARY_LABELS = 15;

    private MultiLabelText() {}

    /** Describes a training run without the {@linkplain TrainingText#nextCommand next command}. */
    public static String details(Outcome.MultiLabel result, TrainingOutput files, boolean toFile) throws IOException {
        MultiLabelCorpus corpus = result.data();
        StringBuilder text = new StringBuilder("data      " + corpus.texts().name() + ": "
                + NumberFormats.count(corpus.size(), "text") + ", "
                + NumberFormats.count(corpus.labels().size(), "label")
                + "\n" + TrainingText.heldOut(result.split()));
        if (result.tried().size() > 1) {
            text.append(candidates(result));
        }
        text.append(scores(result.scores(), SUMMARY_LABELS));
        text.append("\n" + TrainingMethodText.recipeLine(result.chosen().candidate())
                + TrainingMethodText.trainerLine(result.classifier().model().manifest()));
        text.append("threshold " + rule(result.classifier().model()) + "\n");
        result.warnings().forEach(warning -> text.append("warning   " + warning + "\n"));
        Path model = files.model();
        text.append("wrote     " + (toFile ? model : "standard output") + " (" + Files.size(model) + " bytes)\n");
        if (toFile) {
            files.all().stream().skip(1).forEach(file -> text.append("          " + TrainingText.near(file) + "\n"));
        }
        return text.toString();
    }

    private static String candidates(Outcome.MultiLabel result) {
        StringBuilder text = new StringBuilder(TrainingText.TRIED + "tried     micro F1  macro F1\n");
        for (Outcome.MultiLabel.Tried one : result.tried()) {
            text.append(String.format(
                    Locale.ROOT,
                    "%-12s%.4f    %.4f  %s\n",
                    one.equals(result.chosen()) ? "chosen" : "",
                    one.scores().microF1(),
                    one.scores().macroF1(),
                    one.candidate().description()));
        }
        return text.append('\n').toString();
    }

    /** Describes how a model selects labels. */
    public static String rule(MultiLabelModel model) {
        return "a label applies from a probability of " + NumberFormats.score(model.threshold())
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

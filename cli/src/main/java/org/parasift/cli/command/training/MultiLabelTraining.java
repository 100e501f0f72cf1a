package org.parasift.cli.command.training;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.internal.parts.multilabel.MultiLabelModelImpl;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.MultiLabelText;
import org.parasift.cli.output.TrainingText;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.result.TrainingOutput;
import picocli.CommandLine.Option;

/** The options and the output of {@code train --multi-label}. */
final class MultiLabelTraining {
    /** The options of {@code train} that do not apply. */
    static final List<String> CONFLICTS = List.of(
            "--model",
            "--any-topic",
            "--keep-unrelated",
            "--topic-threshold",
            "--drop-threshold",
            "--drop-label",
            "--most-probable",
            "--held-out",
            "--report",
            "--compact",
            "--calibration");

    @Option(
            names = "--multi-label",
            description = "Allow any number of labels per text, written as a JSON list or separated by ';'.")
    private boolean selected;

    @Option(
            names = "--label-separator",
            paramLabel = "TEXT",
            converter = OptionValues.Separator.class,
            description = "Separates the labels in a cell, with --multi-label (default: ;).")
    private String separator = MultiLabelCorpus.SEPARATOR;

    boolean isSelected() {
        return selected;
    }

    String separator() {
        return separator;
    }

    /** Prints the summary of a run. */
    void print(
            Console console,
            Outcome.MultiLabel outcome,
            TrainingOutput files,
            EncoderTraining encoder,
            List<String> reading,
            boolean toFile)
            throws IOException {
        List<String> options = new ArrayList<>(reading);
        options.addAll(
                separator.equals(MultiLabelCorpus.SEPARATOR) ? List.of() : List.of("--label-separator", separator));
        String next = toFile ? TrainingText.nextCommand("predict", files.model(), options) : "";
        String details = MultiLabelText.details(outcome, files, toFile)
                + encoder.summary(
                        MultiLabelModelImpl.of(outcome.classifier().model()).recipe());
        new Headline(Headline.scores(outcome.scores()), outcome.warnings(), next)
                .print(console, Headline.withMethod(details, outcome.reason()) + next, !toFile);
    }
}

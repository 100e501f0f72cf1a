package org.parasift.cli.command.training;

import java.util.List;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.train.corpus.MultiLabelCorpus;
import picocli.CommandLine.Option;

/** The options of {@code train --multi-label}. */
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

    /** Returns the options with which another command separates labels in the same way. */
    List<String> separatorOption() {
        return separator.equals(MultiLabelCorpus.SEPARATOR) ? List.of() : List.of("--label-separator", separator);
    }
}

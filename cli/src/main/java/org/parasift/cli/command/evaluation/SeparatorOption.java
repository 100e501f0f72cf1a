package org.parasift.cli.command.evaluation;

import org.parasift.cli.common.options.OptionValues;
import org.parasift.train.corpus.MultiLabelCorpus;
import picocli.CommandLine.Option;

/** The option that divides the label cells of test data for a multi-label model. */
final class SeparatorOption {
    @Option(
            names = "--label-separator",
            paramLabel = "TEXT",
            converter = OptionValues.Separator.class,
            description = "Separates the labels in a cell, for a multi-label model (default: ;).")
    private String separator = MultiLabelCorpus.SEPARATOR;

    String value() {
        return separator;
    }
}

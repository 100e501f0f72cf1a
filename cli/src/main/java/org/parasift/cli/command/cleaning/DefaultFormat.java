package org.parasift.cli.command.cleaning;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.parasift.cli.common.Console;
import org.parasift.io.document.Format;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.write.PredictedRows;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * Selects the output format if neither {@code --to} nor a suffix does: tables and JSON keep theirs. The methods take the formats
 * of the inputs in their order, each with an input that has it.
 */
final class DefaultFormat {
    private DefaultFormat() {}

    /** Returns the format for {@code clean}. Throws if the inputs mix text, tables and JSON. */
    static OutputFormat ofClean(CommandSpec command, Console console, Map<OutputFormat, String> inputs) {
        if (isMixed(inputs)) {
            String examples = inputs.entrySet().stream()
                    .map(input -> InputFiles.shown(input.getValue()) + " is " + kind(input.getKey()))
                    .collect(Collectors.joining(", "));
            throw new ParameterException(
                    command.commandLine(),
                    "the inputs have different formats: " + examples
                            + " (use --to jsonl to keep all fields, or --to text for the text alone)");
        }
        OutputFormat format = first(inputs);
        String input = inputs.getOrDefault(format, "");
        if (format != OutputFormat.TEXT && Format.of(input).equals(Optional.of(Format.TEXT))) {
            console.complain(input + " is " + kind(format) + ", and so is the output (for plain text, use --to text)");
        }
        return format;
    }

    /** Returns the format for {@code predict}, whose CSV output holds the fields of any input. */
    static PredictedRows.Form ofPredict(Map<OutputFormat, String> inputs) {
        return switch (isMixed(inputs) ? OutputFormat.CSV : first(inputs)) {
            case TEXT, CSV -> PredictedRows.Form.CSV;
            case TSV -> PredictedRows.Form.TSV;
            case JSONL -> PredictedRows.Form.JSONL;
            case JSON -> PredictedRows.Form.JSON;
        };
    }

    private static OutputFormat first(Map<OutputFormat, String> inputs) {
        return inputs.keySet().stream().findFirst().orElse(OutputFormat.TEXT);
    }

    private static boolean isMixed(Map<OutputFormat, String> inputs) {
        return inputs.keySet().stream().map(DefaultFormat::kind).distinct().count() > 1;
    }

    private static String kind(OutputFormat format) {
        return switch (format) {
            case TEXT -> "text";
            case CSV, TSV -> "a table";
            case JSON, JSONL -> "JSON";
        };
    }
}

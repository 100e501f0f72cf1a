package org.parasift.io.internal.write;

import java.io.File;
import java.util.Locale;
import org.parasift.io.document.Format;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.files.FormatKind;
import org.parasift.io.internal.record.JsonExcerpt.Layout;
import org.parasift.io.internal.record.JsonRecord;
import org.parasift.io.internal.stream.Decompression;

/**
 * An output, and whether it is a copy of its input with edits or a conversion.
 *
 * @param format the output's format
 * @param choice what selected that format
 * @param scope what the output holds
 */
public record OutputTarget(OutputFormat format, Choice choice, Scope scope) {
    /** What selected a format. */
    public enum Choice {
        /** The format is that of the input. */
        DEFAULT,
        /** The suffix of the output's name. */
        SUFFIX,
        /** An option or argument, which asks for a regular file: one header, one value, or one value per line. */
        OPTION
    }

    /** What an output holds. */
    public enum Scope {
        ONE_RECORD,
        ONE_FILE,
        SEVERAL_FILES
    }

    /**
     * Returns the target of a record's file in an output folder. By default, tables and JSON give JSON there. Each record gets a
     * file, except that a JSON file other than JSON Lines stays one.
     */
    public OutputTarget inFolder(Origin origin) {
        OutputFormat own = switch (FormatKind.of(origin.format())) {
            case TABLE, JSON -> OutputFormat.JSON;
            case LINES, DOCUMENTS -> OutputFormat.TEXT;
        };
        OutputTarget whole = new OutputTarget(choice == Choice.DEFAULT ? own : format, choice, Scope.ONE_FILE);
        boolean staysWhole = origin.format() == Format.JSONL
                && origin.first().orElse(null) instanceof JsonRecord json
                && json.excerpt().layout() != Layout.RECORD_LINES
                && whole.copies(origin, json.excerpt().layout())
                && !origin.file().equals("-")
                && new File(origin.file()).isFile();
        return staysWhole ? whole : new OutputTarget(whole.format, choice, Scope.ONE_RECORD);
    }

    /** Identifies the form of the output in the checkpoint of a run. */
    public String name() {
        boolean isPlain = format == OutputFormat.TEXT && (scope != Scope.ONE_RECORD || choice != Choice.DEFAULT);
        return isPlain ? format.name() : format + " by " + choice;
    }

    public boolean isJson() {
        return format == OutputFormat.JSON || format == OutputFormat.JSONL;
    }

    /** Returns whether the records of a JSON file stay in their wrappers. */
    public boolean keepsWrappers(Origin origin, Layout layout) {
        if (!isJson() || scope == Scope.ONE_RECORD) {
            return false;
        }
        if (choice == Choice.DEFAULT || (choice == Choice.SUFFIX && scope == Scope.ONE_FILE && hasSameSuffix(origin))) {
            return true;
        }
        return switch (layout) {
            case RECORD_LINES, WRAPPER_LINES -> format == OutputFormat.JSONL;
            case DOCUMENT -> format == OutputFormat.JSON;
            case SEQUENCE -> false;
        };
    }

    /** Returns whether a JSON file also keeps its whitespace, and everything else between its values. */
    boolean copies(Origin origin, Layout layout) {
        return scope == Scope.ONE_FILE
                && keepsWrappers(origin, layout)
                && (choice != Choice.OPTION || format == OutputFormat.JSON);
    }

    /** Returns whether a CSV or TSV file keeps its quoting, and the lines that are not records. */
    boolean copiesTable(Origin origin, char separator) {
        boolean isOwnFormat = format == OutputFormat.CSV ? origin.format() == Format.CSV : separator == '\t';
        return scope == Scope.ONE_FILE && choice != Choice.OPTION && isOwnFormat;
    }

    private boolean hasSameSuffix(Origin origin) {
        return Decompression.withoutSuffix(origin.file())
                .toLowerCase(Locale.ROOT)
                .endsWith(format.suffix());
    }
}

package org.parasift.cli.internal.folder;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import org.parasift.cli.command.options.OverwriteGuard;
import org.parasift.io.document.Format;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.data.AtomicFile;
import org.parasift.io.internal.data.TableRow;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.input.InputDocuments;

/** Decides whether cleaned output may replace its input: only if nothing but boilerplate would be lost. */
public final class InPlaceCleaning {
    static final String OTHER_FORMAT = "the output has another format";

    private InPlaceCleaning() {}

    /** Returns whether an output folder is an input, or holds an input file that it would replace. */
    public static boolean replacesInput(Path folder, List<String> inputs, ReadSettings options, OutputFormat to)
            throws IOException {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        for (String input : inputs) {
            if (OverwriteGuard.same(folder, Path.of(input))
                    || (holds(folder, Path.of(input))
                            && !isConverted(input, to)
                            && obstacle(input, options, to, true).isEmpty())) {
                return true;
            }
        }
        return false;
    }

    static boolean holds(Path folder, Path input) {
        return Files.isRegularFile(input) && isInput(folder.resolve(input.getFileName()), input.toString());
    }

    /** Returns whether an output file is this input. */
    public static boolean isInput(Path output, String input) {
        return !input.equals(InputDocuments.STANDARD_INPUT)
                && Files.isRegularFile(output)
                && !AtomicFile.isDevice(output)
                && OverwriteGuard.same(output, Path.of(input));
    }

    /** One object is valid both as JSON and as JSONL, so the suffix tells whether the user is converting it. */
    static boolean isConverted(String file, OutputFormat to) {
        return to != OutputFormat.TEXT && !file.toLowerCase(Locale.ROOT).endsWith(to.suffix());
    }

    /**
     * Reads a file and returns the reason why it cannot be cleaned in place, if there is one.
     *
     * @param singleRecord whether the output holds only one of the file's records
     */
    public static Optional<String> obstacle(String file, ReadSettings options, OutputFormat to, boolean singleRecord)
            throws IOException {
        if (file.toLowerCase(Locale.ROOT).matches(".*\\.(gz|zst|xz|br)")) {
            return Optional.of("it is compressed");
        }
        try (InputDocuments documents = InputDocuments.open(List.of(file), options, InputStream.nullInputStream())) {
            for (int i = 0; documents.hasNext(); i++) {
                InputDocument document = documents.next();
                if (document instanceof InputDocument.Failed failure) {
                    return Optional.of("a record would be lost: " + failure.reason());
                }
                if (document instanceof InputDocument.Text text && !isOwnFormat(text.origin(), to)) {
                    return Optional.of(OTHER_FORMAT);
                }
                if (singleRecord && (i > 0 || isInArray(document))) {
                    return Optional.of("it holds a list of records");
                }
            }
            return Optional.empty();
        }
    }

    private static boolean isInArray(InputDocument document) {
        return document instanceof InputDocument.Text text
                && isJsonAfter(text.origin(), before -> before.contains("["));
    }

    /** Returns whether a record is written in the format that it was read in. */
    static boolean isOwnFormat(Origin origin, OutputFormat to) {
        return switch (to) {
            case CSV -> origin.format() == Format.CSV;
            case TSV -> origin.format() == Format.TSV;
            case TEXT -> origin.format() == Format.TEXT || origin.format() == Format.LINES;
            // Objects inside a wrapper are preceded by its other members.
            case JSON -> isJsonAfter(origin, text -> text.matches("[\\s\uFEFF\\[,]*"));
            // Objects inside an array or a wrapper are preceded by more than whitespace.
            case JSONL ->
                isJsonAfter(origin, text -> text.replace('\uFEFF', ' ').isBlank());
        };
    }

    private static boolean isJsonAfter(Origin origin, Predicate<String> before) {
        return origin.format() == Format.JSONL
                && origin.json()
                        .or(() -> origin.rows().stream().findFirst().flatMap(TableRow::json))
                        .filter(json -> before.test(json.before()))
                        .isPresent();
    }
}

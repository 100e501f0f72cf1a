package org.parasift.io.internal.folder;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.parasift.io.document.Format;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.output.ProtectedFiles;
import org.parasift.io.internal.record.JsonExcerpt.Layout;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.io.internal.write.OutputTarget;
import org.parasift.io.internal.write.OutputTarget.Scope;

/** Decides whether cleaned output may replace its input: only if nothing but boilerplate would be lost. */
public final class InPlaceCleaning {
    static final String OTHER_FORMAT = "the output has another format";

    private InPlaceCleaning() {}

    /** Returns whether an output folder is an input, or holds an input file that it would replace. */
    public static boolean replacesInput(Path folder, List<String> inputs, ReadSettings options, OutputTarget to)
            throws IOException {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        for (String input : inputs) {
            if (ProtectedFiles.same(folder, Path.of(input))
                    || (holds(folder, Path.of(input))
                            && obstacle(input, options, to).isEmpty())) {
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
                && ProtectedFiles.same(output, Path.of(input));
    }

    /** Reads a file and returns the reason why the output of a run cannot replace it, if there is one. */
    public static Optional<String> obstacle(String file, ReadSettings options, OutputTarget to) throws IOException {
        if (file.toLowerCase(Locale.ROOT).matches(".*\\.(gz|zst|xz|br)")) {
            return Optional.of("it is compressed");
        }
        try (InputDocuments documents = InputDocuments.open(List.of(file), options, InputStream.nullInputStream())) {
            for (int i = 0; documents.hasNext(); i++) {
                InputDocument document = documents.next();
                if (document instanceof InputDocument.Failed failure) {
                    return Optional.of("a record would be lost: " + failure.reason());
                }
                OutputTarget own = to.scope() == Scope.ONE_RECORD ? to.inFolder(document.origin()) : to;
                if (!isOwnFormat(document.origin(), own)) {
                    return Optional.of(OTHER_FORMAT);
                }
                if (own.scope() == Scope.ONE_RECORD && i > 0) {
                    return Optional.of("it holds a list of records");
                }
            }
            return Optional.empty();
        }
    }

    /** Returns whether a record is written in the format that it was read in. */
    static boolean isOwnFormat(Origin origin, OutputTarget to) {
        // One object is valid both as JSON and as JSONL, so the suffix tells whether the user is converting it.
        boolean isRenamed = to.scope() == Scope.ONE_RECORD
                && to.format() != OutputFormat.TEXT
                && !origin.file().toLowerCase(Locale.ROOT).endsWith(to.format().suffix());
        return !isRenamed
                && switch (to.format()) {
                    case CSV -> origin.format() == Format.CSV;
                    case TSV -> origin.format() == Format.TSV;
                    case TEXT -> origin.format() == Format.TEXT || origin.format() == Format.LINES;
                    case JSON, JSONL ->
                        origin.format() == Format.JSONL
                                && origin.json()
                                        .map(json -> json.excerpt().layout())
                                        .filter(layout ->
                                                layout == Layout.RECORD_LINES || to.keepsWrappers(origin, layout))
                                        .isPresent();
                };
    }
}

package org.parasift.io.internal.folder;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.output.OutputFolder;
import org.parasift.io.internal.output.ProtectedFiles;

/** Distinguishes the results of an earlier run from the other files of an output folder, by their names. */
final class UnrecordedResults {
    private final String suffix;
    private final List<String> inputs;

    /** The names of the files that may be results, without their subfolders. */
    private final Set<String> names = new HashSet<>();

    /** Selects the files to consider. */
    private final DirectoryStream.Filter<Path> filter;

    UnrecordedResults(String suffix, List<String> inputs, DirectoryStream.Filter<Path> filter) {
        this.filter = filter;
        this.suffix = suffix;
        this.inputs = inputs;
    }

    /**
     * Returns whether a folder or its subfolders have a file that is named after a record of the input. A pipe cannot be
     * read in advance, so then every file with the suffix of the results counts, unless it is named as documentation.
     */
    boolean existIn(Path folder, OutputFolder files, ReadSettings options) throws IOException {
        collect(folder);
        if (names.isEmpty() || !inputs.stream().allMatch(InputFiles::isRereadable)) {
            return names.stream().anyMatch(name -> !isDocumentation(name));
        }
        try (InputDocuments documents = InputDocuments.open(inputs, options, InputStream.nullInputStream())) {
            while (documents.hasNext()) {
                if (documents.next() instanceof InputDocument.Text text) {
                    String name = files.name(text);
                    if (names.contains(name.substring(name.lastIndexOf('/') + 1))) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private void collect(Path folder) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder, "[!.]*")) {
            for (Path entry : entries) {
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    if (Files.isReadable(entry) && !isInput(entry)) {
                        collect(entry);
                    }
                } else if (entry.toString().endsWith(suffix) && !isInput(entry) && filter.accept(entry)) {
                    names.add(String.valueOf(entry.getFileName()));
                }
            }
        }
    }

    private boolean isInput(Path file) {
        return inputs.stream().anyMatch(input -> ProtectedFiles.same(file, Path.of(input)));
    }

    private static boolean isDocumentation(String name) {
        return InputDocuments.isIgnored(InputFiles.withoutSuffix(name).toUpperCase(Locale.ROOT));
    }
}

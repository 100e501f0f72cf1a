package org.parasift.io.internal.columns;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.parasift.io.document.Format;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.read.FolderFiles;
import org.parasift.io.internal.stream.Notices;

/** Lists the inputs of a command whose columns can be examined before they are read. */
public final class InputTables {
    private static final Set<Format> WITHOUT_COLUMNS =
            Set.of(Format.HTML, Format.XML, Format.MHTML, Format.DOCX, Format.WARC);

    /** The number of files that represent a folder. */
    public static final int PER_FOLDER = 20;

    private InputTables() {}

    /** Returns whether a format is unknown or has columns. */
    public static boolean mayHaveColumns(Optional<Format> format) {
        return format.map(TableSource.FORMATS::contains).orElse(true);
    }

    /** Returns whether an input is standard input or anything else that can be read only once. */
    public static boolean isPipe(String name) {
        return name.equals(InputFiles.STANDARD_INPUT)
                || !(Files.isRegularFile(Path.of(name)) || Files.isDirectory(Path.of(name)));
    }

    /** Returns the regular files among the inputs, and the first tables of each folder. */
    public static List<TableSource> files(List<String> names, ReadSettings options) throws IOException {
        if (!mayHaveColumns(options.format())) {
            return List.of();
        }
        List<String> files = new ArrayList<>();
        for (String name : names) {
            if (isPipe(name)) {
                continue;
            }
            if (Files.isDirectory(Path.of(name))) {
                FolderFiles.entries(name, options, new Notices()).stream()
                        .map(FolderFiles.Entry::name)
                        .filter(file -> mayHaveColumns(options.format().or(() -> Format.of(file))))
                        .limit(PER_FOLDER)
                        .forEach(files::add);
            } else if (options.format()
                    .or(() -> Format.of(name))
                    .filter(WITHOUT_COLUMNS::contains)
                    .isEmpty()) {
                files.add(name);
            }
        }
        return files.stream()
                .map(file -> of(file, () -> Files.newInputStream(Path.of(file)), options))
                .toList();
    }

    /** Describes one input; {@code name} is for messages. */
    public static TableSource of(String name, TableSource.Bytes bytes, ReadSettings options) {
        return new TableSource(
                name, bytes, options.encoding(), options.format().map(Format.JSONL::equals), options.largestRecord());
    }
}

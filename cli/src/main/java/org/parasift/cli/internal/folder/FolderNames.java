package org.parasift.cli.internal.folder;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.parasift.cli.command.options.OverwriteGuard;
import org.parasift.cli.output.OutputFolder;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.input.InputDocuments;

/**
 * Chooses each record's file for {@code --out-dir}. A file that is cleaned in place keeps its name, and any other is named after the
 * record's id. Thread-safe.
 */
public final class FolderNames {
    private final FolderTarget target;
    private final Path folder;
    private final OutputFolder files;
    private final ReadSettings options;
    private final OutputFormat format;

    /** For each input file in the folder, why it cannot be cleaned in place. */
    private final Map<String, Optional<String>> obstacles = new ConcurrentHashMap<>();

    public FolderNames(FolderTarget target, ReadSettings options, OutputFormat format) {
        this.target = target;
        this.folder = target.path();
        this.files = target.files();
        this.options = options;
        this.format = format;
    }

    public RecordFile of(InputDocument document) {
        String byId = byId(document);
        if (!(document instanceof InputDocument.Text text)
                || text.origin().file().equals(InputDocuments.STANDARD_INPUT)) {
            return new RecordFile(byId, false, Optional.empty());
        }
        Path source = Path.of(text.origin().file());
        String own = text.origin().folder() + source.getFileName();
        boolean hasOwnName = isSource(own, source);
        if (!hasOwnName && !isSource(byId, source)) {
            return new RecordFile(byId, false, Optional.empty());
        }
        Optional<String> obstacle = obstacle(text.origin());
        return new RecordFile(hasOwnName && obstacle.isEmpty() ? own : byId, obstacle.isEmpty(), obstacle);
    }

    /** Only a record that is written as Markdown gets its suffix, because other text is not escaped. */
    private String byId(InputDocument document) {
        String name = files.name(document);
        boolean markdown = format == OutputFormat.TEXT
                && document instanceof InputDocument.Text text
                && text.origin().structure().isPresent();
        return markdown ? name.substring(0, name.length() - format.suffix().length()) + ".md" : name;
    }

    private boolean isSource(String name, Path source) {
        Path file = folder.resolve(name);
        return Files.isRegularFile(file) && OverwriteGuard.same(file, source);
    }

    private Optional<String> obstacle(Origin origin) {
        if (InPlaceCleaning.isConverted(origin.file(), format) || !InPlaceCleaning.isOwnFormat(origin, format)) {
            return Optional.of(InPlaceCleaning.OTHER_FORMAT); // without reading the file again
        }
        return obstacles.computeIfAbsent(origin.file(), file -> {
            try {
                Optional<String> obstacle = InPlaceCleaning.obstacle(file, options, format, true);
                return obstacle.isPresent() || target.mayReplace(file)
                        ? obstacle
                        : Optional.of("a link leads to a file outside the folder");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}

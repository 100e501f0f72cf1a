package org.parasift.io.internal.folder;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.output.OutputFolder;
import org.parasift.io.internal.output.ProtectedFiles;
import org.parasift.io.internal.read.FolderFiles;
import org.parasift.io.internal.stream.Decompression;
import org.parasift.io.internal.stream.Notices;
import org.parasift.io.internal.write.OutputTarget;

/**
 * Chooses each record's file for {@code --out-dir}. A file that is cleaned in place or stays whole keeps its name, and any other is named
 * after the record's id. Thread-safe.
 */
public final class FolderNames {
    private final FolderTarget target;
    private final Path folder;
    private final OutputFolder files;
    private final ReadSettings options;
    private final OutputTarget output;

    /** For each input file in the folder, why it cannot be cleaned in place. */
    private final Map<String, Optional<String>> obstacles = new ConcurrentHashMap<>();

    /** The subfolder of each input file whose id has one. */
    private @Nullable Map<String, String> subfolders;

    public FolderNames(FolderTarget target, ReadSettings options, OutputTarget output) {
        this.target = target;
        this.folder = target.path();
        this.files = target.files();
        this.options = options;
        this.output = output;
    }

    public RecordFile of(InputDocument document) {
        OutputTarget written = output.inFolder(document.origin());
        String byId = written.scope() == OutputTarget.Scope.ONE_FILE
                ? ofWholeFile(document.origin())
                : byId(document, written.format());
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
        Optional<String> obstacle = obstacle(text.origin(), written);
        return new RecordFile(hasOwnName && obstacle.isEmpty() ? own : byId, obstacle.isEmpty(), obstacle);
    }

    /** Only a record that is written as Markdown gets its suffix, because other text is not escaped. */
    private String byId(InputDocument document, OutputFormat format) {
        String name = files.name(document);
        boolean markdown =
                format == OutputFormat.TEXT && document.origin().structure().isPresent();
        return name.substring(0, name.length() - output.format().suffix().length())
                + (markdown ? ".md" : format.suffix());
    }

    private String ofWholeFile(Origin origin) {
        String name = Decompression.withoutSuffix(
                String.valueOf(Path.of(origin.file()).getFileName()));
        return subfolders().getOrDefault(origin.file(), origin.folder())
                + name
                + (Format.of(name).equals(Optional.of(Format.JSONL)) ? "" : OutputFormat.JSON.suffix());
    }

    /** Lists the inputs again, once, to tell apart the files that share a name. */
    private synchronized Map<String, String> subfolders() {
        if (subfolders == null) {
            try {
                subfolders = InputDocuments.sources(target.inputs(), options, new Notices()).stream()
                        .filter(file -> !file.id().numbered().isEmpty())
                        .collect(Collectors.toMap(
                                FolderFiles.Entry::name, file -> file.id().folder(), (one, _) -> one));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return subfolders;
    }

    private boolean isSource(String name, Path source) {
        Path file = folder.resolve(name);
        return Files.isRegularFile(file) && ProtectedFiles.same(file, source);
    }

    private Optional<String> obstacle(Origin origin, OutputTarget written) {
        if (!InPlaceCleaning.isOwnFormat(origin, written)) {
            return Optional.of(InPlaceCleaning.OTHER_FORMAT); // without reading the file again
        }
        return obstacles.computeIfAbsent(origin.file(), file -> {
            try {
                Optional<String> obstacle = InPlaceCleaning.obstacle(file, options, output);
                return obstacle.isPresent() || target.mayReplace(file)
                        ? obstacle
                        : Optional.of("a link leads to a file outside the folder");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}

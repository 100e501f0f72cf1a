package org.parasift.io.internal.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.output.FileChecksum;
import org.parasift.io.internal.output.FileNote;

/**
 * Tells which files of an output folder were written with the settings of this run, so that {@code --resume} keeps no others.
 *
 * <p>A {@link FileNote} outlasts the latest run. It has a checksum of the run's settings and the time before its first file,
 * so older files are those of earlier runs.
 */
final class FolderSettings {
    private final Path folder;
    private final FileNote note;
    private final String checksum;

    /** The date of the oldest file that counts as finished; null unless a run with these settings is being resumed. */
    private @Nullable FileTime since;

    private boolean stored;
    private boolean unrecorded;
    private boolean adopted;

    /** @param settings describes everything but the input that determines the content of the files */
    FolderSettings(Path folder, String settings) {
        this.folder = folder;
        this.note = FileNote.ofFolder(folder, "parasift.settings");
        this.checksum = FileChecksum.of(settings.getBytes(UTF_8));
    }

    /** Continues the latest run. Returns false if that had other settings, and its files have not been deleted. */
    boolean resume() throws IOException {
        if (!hasFiles()) {
            return true;
        }
        Optional<String[]> latest = note.read().map(text -> text.split(" ", -1));
        if (latest.isEmpty()) {
            unrecorded = true;
            return true;
        }
        String[] fields = latest.get();
        stored = fields.length == 2 && fields[0].equals(checksum) && fields[1].matches("\\d{1,18}");
        since = stored ? FileTime.fromMillis(Long.parseLong(fields[1])) : null;
        return stored;
    }

    private boolean hasFiles() throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.anyMatch(
                    entry -> !String.valueOf(entry.getFileName()).startsWith("."));
        }
    }

    /** Returns whether {@link #resume} found files but no note. None of them counts as finished. */
    boolean isUnrecorded() {
        return unrecorded;
    }

    /** Counts all existing files as finished, whichever run wrote them. */
    void adopt() {
        adopted = true;
    }

    /** Returns whether this run, or the one that it resumes, has {@linkplain #adopt adopted} the existing files. */
    boolean isAdopted() {
        return adopted || (since != null && since.toMillis() == 0);
    }

    /** Returns whether a file exists and belongs to the run that is being resumed. Thread-safe. */
    boolean isFinished(String name) throws IOException {
        Path result = folder.resolve(name);
        return Files.exists(result)
                && (adopted
                        || (since != null && Files.getLastModifiedTime(result).compareTo(since) >= 0));
    }

    /** Stores the settings unless that has been done. Call it before writing a file. */
    void store() throws IOException {
        if (!stored) {
            long start = adopted ? 0 : note.now().toMillis(); // 0 covers the files that are there
            note.write(checksum + " " + start);
            stored = true;
        }
    }
}

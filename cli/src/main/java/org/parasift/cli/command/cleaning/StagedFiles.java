package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.parasift.train.io.AtomicFile;

/**
 * Holds back the new content of files that are cleaned in place until the run's log and rejects are complete, so that an
 * interrupted run never has the only copy of a text in an unfinished file. The content waits in a hidden subfolder.
 */
final class StagedFiles {
    private final Path folder;
    private final Path staging;

    /** Exists while the staged files are being applied. */
    private final Path marker;

    StagedFiles(Path folder) {
        this.folder = folder;
        this.staging = folder.resolve(".parasift.staged");
        this.marker = folder.resolve(".parasift.applying");
    }

    /** Stores the new content of a file in the folder. */
    void add(String name, String text) throws IOException {
        AtomicFile.write(staging.resolve(name), text);
    }

    /** Returns whether this run, or the one that it continues, has staged a file. */
    boolean exist() {
        return Files.isDirectory(staging);
    }

    /** Returns whether a run was interrupted while it replaced the files. Only {@link #apply} remains to be done. */
    boolean arePartlyApplied() {
        return Files.exists(marker);
    }

    /** Replaces the files with their staged content. It can be repeated after an interruption. */
    void apply() throws IOException {
        if (exist()) {
            Files.write(marker, new byte[0]);
        }
        for (Path staged : childrenFirst()) {
            if (Files.isRegularFile(staged)) {
                // Unlike a move, this follows a symbolic link at the target.
                AtomicFile.write(folder.resolve(staging.relativize(staged)), out -> Files.copy(staged, out));
            }
            Files.delete(staged);
        }
        Files.deleteIfExists(marker);
    }

    /** Deletes what an earlier run has staged, which leaves the inputs as they were before it. */
    void discard() throws IOException {
        for (Path staged : childrenFirst()) {
            Files.delete(staged);
        }
    }

    private List<Path> childrenFirst() throws IOException {
        if (!exist()) {
            return List.of();
        }
        try (Stream<Path> paths = Files.walk(staging)) {
            return paths.sorted(Comparator.reverseOrder()).toList();
        }
    }
}

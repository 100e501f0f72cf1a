package org.parasift.cli.internal.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.parasift.train.io.AtomicFile;

/**
 * Reads what release 0.4.0 leaves in a folder if it is interrupted while cleaning in place.
 *
 * <ul>
 *   <li>{@code .parasift.resume}, without a log or rejects file: one line with the CRC and name of each file, written just before
 *       the file was replaced.
 *   <li>{@code .parasift.staged}, otherwise: the new content under the name of each file.
 *   <li>{@code .parasift.applying}: exists while that content is being copied over the files.
 * </ul>
 */
public record LegacyInPlaceRun(Path folder) {
    private Path journal() {
        return folder.resolve(".parasift.resume");
    }

    private Path staged() {
        return folder.resolve(".parasift.staged");
    }

    private Path marker() {
        return folder.resolve(".parasift.applying");
    }

    /** Returns whether a run without a log has begun to replace files. */
    boolean hasJournal() {
        return Files.exists(journal());
    }

    /** Returns whether only some of the staged files have been put in place. */
    boolean isPartlyApplied() {
        return Files.exists(marker());
    }

    /** Puts the remaining staged files in place, if the run had begun to. */
    void finish() throws IOException {
        if (isPartlyApplied()) {
            for (String name : stagedNames()) {
                AtomicFile.writeToDisk(folder.resolve(name), out -> Files.copy(staged().resolve(name), out));
            }
            delete();
        }
    }

    /** Hands over the staged content of a run with a log or rejects file. */
    void migrateStaged(StagedFiles into) throws IOException {
        for (String name : stagedNames()) {
            into.adopt(name, Files.readAllBytes(staged().resolve(name)));
        }
    }

    /** Hands over the files that a run without a log has replaced, so that they are not cleaned twice. */
    void migrateJournal(StagedFiles into) throws IOException {
        if (!hasJournal()) {
            return;
        }
        for (String line : new String(Files.readAllBytes(journal()), UTF_8).split("\n", -1)) {
            String[] crcAndName = line.split(" ", 2);
            if (crcAndName.length < 2 || crcAndName[1].isEmpty()) {
                continue;
            }
            Path file = folder.resolve(crcAndName[1]);
            if (StagedFile.checksum(file).endsWith(":" + crcAndName[0])) {
                into.adopt(crcAndName[1], Files.readAllBytes(file));
            } else {
                Files.deleteIfExists(Path.of(file + ".partial"));
            }
        }
    }

    /** Deletes all three. */
    public void delete() throws IOException {
        for (Path path : stagedChildrenFirst()) {
            Files.delete(path);
        }
        Files.deleteIfExists(marker());
        Files.deleteIfExists(journal());
    }

    /** Lists the staged files, without an unfinished one, whose name matches no original. */
    private List<String> stagedNames() throws IOException {
        return stagedChildrenFirst().stream()
                .filter(Files::isRegularFile)
                .map(path -> staged().relativize(path)
                        .toString()
                        .replace(folder.getFileSystem().getSeparator(), "/"))
                .filter(name -> Files.isRegularFile(folder.resolve(name)))
                .toList();
    }

    private List<Path> stagedChildrenFirst() throws IOException {
        if (!Files.isDirectory(staged())) {
            return List.of();
        }
        try (Stream<Path> paths = Files.walk(staged())) {
            return paths.sorted(Comparator.reverseOrder()).toList();
        }
    }
}

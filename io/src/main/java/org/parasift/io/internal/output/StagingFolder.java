package org.parasift.io.internal.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;

/** The hidden subfolder in which {@link StagedFiles} and {@link ReplacementPlan} keep their files. */
record StagingFolder(Path parent) {
    Path path() {
        return parent.resolve(".parasift.pending");
    }

    Path index() {
        return path().resolve("index");
    }

    Path plan() {
        return path().resolve("plan");
    }

    Path content(StagedFile file) {
        return path().resolve(Integer.toString(file.number()));
    }

    /** Reads the index or the plan, of which the first line is the command. A missing file has no lines. */
    static List<String> lines(Path list) throws IOException {
        return Files.notExists(list)
                ? List.of()
                : new String(Files.readAllBytes(list), UTF_8).lines().toList();
    }

    /** Parses the lines after the command. */
    static List<StagedFile> files(List<String> lines) {
        return lines.stream()
                .skip(1)
                .flatMap(line -> StagedFile.parse(line).stream())
                .toList();
    }

    /** Deletes the subfolder. The index goes first and the plan last, so that what an interruption leaves is consistent. */
    void delete() throws IOException {
        if (Files.isDirectory(path(), LinkOption.NOFOLLOW_LINKS)) {
            Files.deleteIfExists(index());
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(path(), entry -> !entry.equals(plan()))) {
                for (Path entry : entries) {
                    Files.delete(entry);
                }
            }
            Files.deleteIfExists(plan());
        }
        Files.deleteIfExists(path());
    }

    /** Returns a command as the index and the plan have it. */
    static String oneLine(String command) {
        return command.replaceAll("\\R", " ");
    }
}

package org.parasift.cli.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Describes the files of a folder so that tests can compare them. */
public final class FolderState {
    /** A file. The content has one char per byte, and the link is empty for a regular file. */
    public record File(String content, String permissions, String link) {}

    private FolderState() {}

    /** Returns all files by relative path, including hidden ones, except for the list of results, whose order may vary. */
    public static Map<String, File> of(Path folder) throws IOException {
        Map<String, File> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                if (file.endsWith(".parasift.results")) {
                    continue;
                }
                files.put(
                        folder.relativize(file).toString(),
                        new File(
                                Files.readString(file, ISO_8859_1),
                                PosixFilePermissions.toString(Files.getPosixFilePermissions(file)),
                                Files.isSymbolicLink(file)
                                        ? Files.readSymbolicLink(file).toString()
                                        : ""));
            }
        }
        return files;
    }
}

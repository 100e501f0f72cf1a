package org.parasift.bench.process;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Utilities for external programs and their working folders. */
public final class Programs {
    private Programs() {}

    /** Returns whether a program is on the PATH. */
    public static boolean isInstalled(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .anyMatch(folder -> !folder.isEmpty() && Files.isExecutable(Path.of(folder, program)));
    }

    /** Returns the command that runs a jar on the current JVM. */
    public static List<String> ofJar(Path jar, String... arguments) {
        return Stream.concat(
                        Stream.of(java(), GarbageCollector.inheritedOr("-XX:+UseSerialGC"), "-jar", jar.toString()),
                        Stream.of(arguments))
                .toList();
    }

    /** Returns the path of the current JVM's {@code java} command. */
    static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** Runs a program and returns its standard output without surrounding whitespace. */
    static String output(String... command) throws IOException {
        Path printed = Files.createTempFile("parasift-bench", ".txt");
        try {
            ProcessRun.of(List.of(command), printed);
            return Files.readString(printed).strip();
        } finally {
            Files.delete(printed);
        }
    }

    /** Counts the lines of a file in any charset that extends ASCII. */
    static long lineCount(Path file) throws IOException {
        try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            return lines.count();
        }
    }

    /** Deletes a folder recursively. */
    public static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}

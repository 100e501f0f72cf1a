package org.parasift.bench.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The source folder of a version.
 *
 * @param label its name in the report
 */
public record Checkout(Path folder, String label) {
    private static final String JAR = "parasift.jar";

    public Checkout {
        folder = folder.toAbsolutePath();
    }

    /** Runs the launcher, which builds the program if necessary, and returns a checkout labelled {@code version 0.3.0}. */
    public static Checkout labelledByVersion(Path folder) throws IOException {
        String printed = Programs.output(new Checkout(folder, "").launcher(), "--version");
        return new Checkout(folder, printed.replaceFirst("(?s)\\D*(\\S+).*", "version $1"));
    }

    /** Returns the program's jar. */
    public Path jar() {
        return folder.resolve("cli/target").resolve(JAR);
    }

    String launcher() {
        return folder.resolve("parasift").toString();
    }

    boolean hasPythonPackage() {
        return Files.isDirectory(pythonPackage());
    }

    /** Copies the Python package and the current jar to a folder for {@code PYTHONPATH}, as its wheel would. */
    void installPythonPackage(Path site) throws IOException {
        Path installed = Files.createDirectories(site).resolve("parasift");
        try (Stream<Path> files = Files.walk(pythonPackage())) {
            for (Path file : files.toList()) {
                String name = pythonPackage().relativize(file).toString();
                if (!name.startsWith(JAR)) { // an earlier build's jar, or its class archive
                    Files.copy(file, installed.resolve(name));
                }
            }
        }
        Files.copy(jar(), installed.resolve(JAR));
    }

    private Path pythonPackage() {
        return folder.resolve("python/src/parasift");
    }
}

package org.parasift.io.internal.read;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.parasift.io.document.Format;

/** Files and standard input by the names that the user gives them. */
public final class InputFiles {
    /** What stands for standard input. */
    public static final String STANDARD_INPUT = "-";

    private InputFiles() {}

    /** What messages call an input. */
    public static String shown(String name) {
        return name.equals(STANDARD_INPUT) ? "standard input" : name;
    }

    /** What names the record of a file: its name without folders and suffixes. */
    public static String id(String name) {
        return Format.withoutSuffix(name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf('\\')) + 1));
    }

    public static InputStream open(String name, InputStream standardInput) throws IOException {
        if (name.equals(STANDARD_INPUT)) {
            return standardInput;
        }
        Path file = Path.of(name);
        // Only the old class reads pipes: the stream of Files asks them where it stands.
        return Files.isRegularFile(file) || !Files.exists(file)
                ? Files.newInputStream(file)
                : new FileInputStream(file.toFile());
    }
}

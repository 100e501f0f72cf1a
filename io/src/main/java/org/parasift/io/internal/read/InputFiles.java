package org.parasift.io.internal.read;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.parasift.io.document.Format;

/** Opens and names files and standard input. */
public final class InputFiles {
    /** The name of standard input on the command line. */
    public static final String STANDARD_INPUT = "-";

    private InputFiles() {}

    /** Returns an input's name for messages. */
    public static String shown(String name) {
        return name.equals(STANDARD_INPUT) ? "standard input" : name;
    }

    /** Returns the id of a file's record: its name without folders and suffixes. */
    public static String id(String name) {
        return Format.withoutSuffix(fileName(name));
    }

    static String fileName(String name) {
        return name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf('\\')) + 1);
    }

    public static InputStream open(String name, InputStream standardInput) throws IOException {
        if (name.equals(STANDARD_INPUT)) {
            return standardInput;
        }
        Path file = Path.of(name);
        // Files.newInputStream queries the position, which fails on a pipe.
        return Files.isRegularFile(file) || !Files.exists(file)
                ? Files.newInputStream(file)
                : new FileInputStream(file.toFile());
    }
}

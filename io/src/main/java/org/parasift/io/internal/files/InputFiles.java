package org.parasift.io.internal.files;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ReadOptionsWording;
import org.parasift.io.internal.stream.Decompression;
import org.parasift.io.internal.stream.MalformedDataException;

/** Opens and names files and standard input. */
public final class InputFiles {
    /** The name of standard input on the command line. */
    public static final String STANDARD_INPUT = "-";

    private InputFiles() {}

    /** Returns an input's name for messages. */
    public static String shown(String name) {
        return name.equals(STANDARD_INPUT) ? "standard input" : name;
    }

    /** Returns whether an input can be read more than once, which a pipe cannot. */
    public static boolean isRereadable(String name) {
        Path path = Path.of(name);
        return !name.equals(STANDARD_INPUT) && (Files.isRegularFile(path) || Files.isDirectory(path));
    }

    /** Returns the id of a file's record: its name without folders and suffixes. */
    public static String id(String name) {
        return withoutSuffix(fileName(name));
    }

    /** Removes the format and compression suffixes from a file name. */
    public static String withoutSuffix(String file) {
        String bare = Decompression.withoutSuffix(file);
        for (Format format : Format.values()) {
            for (String suffix : format.suffixes()) {
                if (bare.toLowerCase(Locale.ROOT).endsWith(suffix) && bare.length() > suffix.length()) {
                    return bare.substring(0, bare.length() - suffix.length());
                }
            }
        }
        return bare;
    }

    /** Words a problem that a parser has found in a file for a Java program. */
    public static InvalidInputException invalid(String file, MalformedDataException found) {
        InvalidInputException invalid =
                new InvalidInputException(file, found.line(), found.problem().in(ReadOptionsWording.JAVA));
        invalid.initCause(found.in(file));
        return invalid;
    }

    /** Returns the problem that such an exception reports, with its place kept apart. */
    public static Problem problemOf(InvalidInputException invalid) {
        return invalid.getCause() instanceof MalformedDataException found
                        && found.problem().isLocated()
                ? found.problem()
                : Problem.of(invalid.problem()).at(invalid.file(), invalid.line());
    }

    /** Returns the last name of a path. */
    public static String fileName(String name) {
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

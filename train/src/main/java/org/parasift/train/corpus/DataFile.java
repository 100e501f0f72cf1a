package org.parasift.train.corpus;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.parasift.io.internal.stream.Suggestion;

/** Opens a file of labelled data. A folder or a missing file causes an {@link InputException}. */
final class DataFile {
    private DataFile() {}

    static byte[] bytes(Path file) throws IOException {
        try (InputStream in = open(file)) {
            return in.readAllBytes();
        }
    }

    static InputStream open(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new InputException(file.toString(), 0, "a folder", "a file");
        }
        try {
            return Files.newInputStream(file);
        } catch (NoSuchFileException e) {
            String likely = Suggestion.question(Suggestion.of(file)).strip();
            throw likely.isEmpty()
                    ? new InputException(file.toString(), 0, "no such file", "a file that exists", e)
                    : new InputException(file.toString(), 0, "no such file (" + likely + ")", e);
        }
    }
}

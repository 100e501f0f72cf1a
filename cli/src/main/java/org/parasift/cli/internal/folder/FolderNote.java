package org.parasift.cli.internal.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.Optional;
import org.parasift.train.io.AtomicFile;

/**
 * Stores a short text with an output folder. Programs expect only results in that folder, so the text is an extended
 * attribute of it, and a hidden file only if the file system has no such attributes.
 */
final class FolderNote {
    private static final String NAME = "parasift.settings";

    private final Path folder;
    private final Path file;

    FolderNote(Path folder) {
        this.folder = folder;
        this.file = folder.resolve("." + NAME);
    }

    /** Returns the text, or empty if there is none. */
    Optional<String> read() throws IOException {
        if (Files.exists(file)) {
            return Optional.of(new String(Files.readAllBytes(file), UTF_8));
        }
        try {
            UserDefinedFileAttributeView attributes = attributes();
            ByteBuffer text = ByteBuffer.allocate(attributes.size(NAME));
            attributes.read(NAME, text);
            return Optional.of(new String(text.array(), UTF_8));
        } catch (IOException e) { // the attribute is missing or not supported
            return Optional.empty();
        }
    }

    /** Replaces the text. The file comes first, so that a failure leaves no outdated attribute in effect. */
    void write(String text) throws IOException {
        AtomicFile.write(file, out -> out.write(text.getBytes(UTF_8)));
        try {
            attributes().write(NAME, UTF_8.encode(text));
        } catch (IOException e) { // not supported, so the file stays
            return;
        }
        Files.delete(file);
    }

    /** Returns the time by the clock that dates the folder's files, which may be coarse or another machine's. */
    FileTime now() throws IOException {
        Path probe = Files.createTempFile(folder, "." + NAME, ".partial");
        try {
            return Files.getLastModifiedTime(probe);
        } finally {
            Files.delete(probe);
        }
    }

    private UserDefinedFileAttributeView attributes() throws IOException {
        UserDefinedFileAttributeView view = Files.getFileAttributeView(folder, UserDefinedFileAttributeView.class);
        if (view == null) {
            throw new IOException(folder + " has no extended attributes");
        }
        return view;
    }
}

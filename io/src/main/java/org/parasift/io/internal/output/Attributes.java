package org.parasift.io.internal.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.Optional;

/** Reads and writes the extended attributes of files and folders as text. */
public final class Attributes {
    private Attributes() {}

    /** Returns an attribute, or empty if it is missing or not supported. */
    public static Optional<String> read(Path file, String name) {
        try {
            UserDefinedFileAttributeView attributes = view(file);
            ByteBuffer text = ByteBuffer.allocate(attributes.size(name));
            attributes.read(name, text);
            return Optional.of(new String(text.array(), UTF_8));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Sets an attribute, and returns whether the file system allowed that. */
    public static boolean write(Path file, String name, String text) {
        try {
            view(file).write(name, UTF_8.encode(text));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static UserDefinedFileAttributeView view(Path file) throws IOException {
        UserDefinedFileAttributeView view = Files.getFileAttributeView(file, UserDefinedFileAttributeView.class);
        if (view == null) {
            throw new IOException(file + " has no extended attributes");
        }
        return view;
    }
}

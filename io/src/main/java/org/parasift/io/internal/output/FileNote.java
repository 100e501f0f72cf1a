package org.parasift.io.internal.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.parasift.io.internal.stream.AtomicFile;

/**
 * Stores a short text with an output file or folder. Programs expect only results there, so the text is an extended
 * attribute, and a hidden file only if the file system has no such attributes.
 */
public final class FileNote {
    private final Path owner;
    private final String name;
    private final Path file;

    private FileNote(Path owner, String name, Path file) {
        this.owner = owner;
        this.name = name;
        this.file = file;
    }

    /** Returns a folder's note, whose hidden file is in the folder. */
    public static FileNote ofFolder(Path folder, String name) {
        return new FileNote(folder, name, folder.resolve("." + name));
    }

    /** Returns a file's note, whose hidden file is next to it. */
    public static FileNote ofFile(Path file, String name) {
        String hash = Integer.toHexString(String.valueOf(file.getFileName()).hashCode());
        return new FileNote(file, name, file.resolveSibling("." + name + "." + hash));
    }

    /** Returns the text, or empty if there is none. */
    public Optional<String> read() throws IOException {
        if (Files.exists(file)) {
            return Optional.of(new String(Files.readAllBytes(file), UTF_8));
        }
        return Attributes.read(owner, name);
    }

    /** Replaces the text. The file comes first, so that a failure leaves no outdated attribute in effect. */
    public void write(String text) throws IOException {
        AtomicFile.write(file, out -> out.write(text.getBytes(UTF_8)));
        if (Attributes.write(owner, name, text)) {
            Files.delete(file);
        }
    }

    /** Returns the time by the clock that dates the folder's files, which may be coarse or another machine's. */
    public FileTime now() throws IOException {
        Path probe = Files.createTempFile(file.toAbsolutePath().getParent(), "." + name, ".partial");
        try {
            return Files.getLastModifiedTime(probe);
        } finally {
            Files.delete(probe);
        }
    }
}

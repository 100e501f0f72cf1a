package org.parasift.classify.internal.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Replaces a file in one step. The caller writes the new content to another file, flushes it to disk, and calls {@link
 * #replace}. Targets must not be symbolic links; see {@link Destination#linked}.
 */
public final class FileReplacement {
    private FileReplacement() {}

    /**
     * Returns the {@linkplain #partial file} that holds a target's new content until it is complete. If the target exists, the file is
     * created or changed so that only its owner can read it.
     */
    public static Path preparePartial(Path target) throws IOException {
        Path partial = partial(target);
        if (Files.isSymbolicLink(partial)) {
            throw new IOException(partial + " is a symbolic link (expected no file of this name)");
        }
        if (Files.isRegularFile(target)) {
            FileAccess.createReplacement(target, partial);
        }
        return partial;
    }

    /** Returns {@code NAME.parasift.partial}. Any file of that name is replaced, and other programs use {@code NAME.partial}. */
    public static Path partial(Path target) {
        return target.resolveSibling(target.getFileName() + ".parasift.partial");
    }

    /** Renames a file to the target, whose permissions and owner it takes if the target exists. */
    public static void replace(Path content, Path target) throws IOException {
        FileAccess.copy(target, content);
        Files.move(content, target, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Turns a completed file into its {@link #partial} again, so that a run can continue it. */
    public static void reopen(Path file) throws IOException {
        Files.move(file, partial(file), StandardCopyOption.REPLACE_EXISTING);
    }

    /** Flushes a file's content to disk. */
    public static void flush(Path file) throws IOException {
        // Windows flushes only files that are open for writing.
        StandardOpenOption mode = Files.isWritable(file) ? StandardOpenOption.WRITE : StandardOpenOption.READ;
        try (FileChannel channel = FileChannel.open(file, mode)) {
            channel.force(true);
        }
    }

    /** Returns the folder that contains a file. */
    public static Path folderOf(Path file) {
        return file.toAbsolutePath().resolveSibling("");
    }

    /** Flushes the names in a folder to disk, so that new and renamed files survive a power failure. */
    public static void flushFolder(Path folder) {
        try (FileChannel names = FileChannel.open(folder, StandardOpenOption.READ)) {
            names.force(true);
        } catch (IOException | UnsupportedOperationException e) {
            // Windows and some network file systems cannot flush a folder, and have already stored the names.
        }
    }
}

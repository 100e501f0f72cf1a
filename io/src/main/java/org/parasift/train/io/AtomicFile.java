package org.parasift.train.io;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Replaces a file in one step once its new content is complete. Until then the content is in {@code NAME.partial},
 * locked against other runs. Symbolic links are followed and kept. Devices and pipes are written directly.
 */
public final class AtomicFile implements AutoCloseable {
    /** The maximum length of a chain of symbolic links. */
    private static final int MOST_LINKS = 40;

    private final Path file;
    private final Path partial;
    private final FileChannel channel;
    private final boolean lineOpen;

    private AtomicFile(Path file, Path partial, FileChannel channel, boolean lineOpen) {
        this.file = file;
        this.partial = partial;
        this.channel = channel;
        this.lineOpen = lineOpen;
    }

    /** Writes the content of a file. */
    public interface Content {
        /** Writes the whole content without closing the stream. */
        void writeTo(OutputStream out) throws IOException;
    }

    /** Replaces a file with a text in UTF-8, creating its folder if necessary. */
    public static void write(Path file, String text) throws IOException {
        write(file, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Replaces a file, creating its folder if necessary. */
    public static void write(Path file, Content content) throws IOException {
        write(file, content, false);
    }

    /** Replaces a file and forces it to disk, so that it survives a power failure. */
    public static void writeToDisk(Path file, Content content) throws IOException {
        write(file, content, true);
        Path folder = file.toRealPath().getParent();
        try (FileChannel names = FileChannel.open(folder, StandardOpenOption.READ)) {
            names.force(true);
        } catch (IOException e) {
            // Windows cannot open a folder, and has already persisted the name.
        }
    }

    private static void write(Path file, Content content, boolean toDisk) throws IOException {
        try {
            Path folder = file.toAbsolutePath().getParent();
            if (folder != null) {
                Files.createDirectories(folder);
            }
        } catch (IOException e) {
            throw new IOException(IoMessages.of(file.toString(), e), e);
        }
        try (AtomicFile whole = open(file, 0)) {
            try {
                content.writeTo(whole.stream());
                if (toDisk) {
                    whole.sync();
                }
                whole.complete();
            } catch (IOException e) {
                whole.discard();
                throw new IOException(IoMessages.of(file.toString(), e), e);
            }
        }
    }

    /**
     * Opens a file for new content, which follows the first {@code keep} bytes of an interrupted run.
     *
     * @throws IOException if it cannot be opened or another run is writing it
     */
    public static AtomicFile open(Path file, long keep) throws IOException {
        try {
            if (isDevice(file)) {
                return new AtomicFile(file, file, FileChannel.open(file, StandardOpenOption.WRITE), false);
            }
            Path target = linked(file);
            if (Files.isDirectory(target)) {
                throw new IOException("a folder (expected a file name)");
            }
            Path folder = target.toAbsolutePath().getParent();
            if (folder != null && Files.notExists(folder)) {
                throw new IOException("no folder " + folder + " (expected one that exists)");
            }
            return open(target, target.resolveSibling(target.getFileName() + ".partial"), keep);
        } catch (IOException e) {
            throw new IOException(IoMessages.of(file.toString(), e), e);
        }
    }

    /** Follows symbolic links to the file that would be written, which need not exist. Throws if they form a loop. */
    public static Path linked(Path file) throws IOException {
        Path target = file;
        for (int links = 0; Files.isSymbolicLink(target); links++) {
            if (links == MOST_LINKS) {
                throw new IOException("a symbolic link loop (expected a file name)");
            }
            target = target.resolveSibling(Files.readSymbolicLink(target));
        }
        return target;
    }

    private static AtomicFile open(Path file, Path partial, long keep) throws IOException {
        FileChannel channel = lock(partial);
        try {
            if (channel.size() < keep) {
                throw new IOException(partial + " has " + channel.size() + " bytes instead of " + keep
                        + " (start again without --resume)");
            }
            channel.truncate(keep).position(keep);
            return new AtomicFile(file, partial, channel, isLineOpen(channel, keep));
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Opens or creates a file and locks it until the channel is closed. Throws if another run holds the lock. */
    public static FileChannel lock(Path file) throws IOException {
        while (true) {
            FileChannel channel = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            try {
                if (!tryLock(channel)) {
                    throw new IOException("another run is writing it");
                }
            } catch (IOException | RuntimeException e) {
                channel.close();
                throw e;
            }
            if (Files.exists(file)) {
                return channel;
            }
            channel.close(); // the other run has just finished and removed the file that was locked
        }
    }

    /** Returns whether a path exists and is neither a regular file nor a folder, like a pipe or {@code /dev/null}. */
    public static boolean isDevice(Path file) {
        return Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file);
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    private static boolean isLineOpen(FileChannel channel, long length) throws IOException {
        ByteBuffer last = ByteBuffer.allocate(1);
        return length > 0 && channel.read(last, length - 1) == 1 && last.get(0) != '\n';
    }

    /** {@return the unbuffered stream for the content} */
    public OutputStream stream() {
        return Channels.newOutputStream(channel);
    }

    /** {@return whether the content kept from an interrupted run ends in the middle of a line} */
    public boolean lineOpen() {
        return lineOpen;
    }

    /** Forces the content to disk. Some systems report a full disk only then. */
    public void sync() throws IOException {
        if (!partial.equals(file)) {
            channel.force(true);
        }
    }

    /** Replaces the file with the new content. */
    public void complete() throws IOException {
        if (partial.equals(file)) {
            channel.close();
            return;
        }
        try {
            // Rename while holding the lock, where the system allows it, so that no other run can intervene.
            replace();
            channel.close();
        } catch (AccessDeniedException e) {
            channel.close();
            replace();
        }
    }

    private void replace() throws IOException {
        Files.move(partial, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    }

    private void discard() throws IOException {
        close();
        if (!partial.equals(file)) {
            Files.deleteIfExists(partial);
        }
    }

    /** Closes the file. Without {@link #complete}, the target is unchanged and the partial content remains for resuming. */
    @Override
    public void close() throws IOException {
        channel.close();
    }
}

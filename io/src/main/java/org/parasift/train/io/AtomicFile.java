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
 * A file that is replaced in one step when its new content is complete. Until then the content is in {@code NAME.partial}
 * beside it, locked against a second run. A symbolic link stays a link, and the file it points to is replaced; a device or a
 * pipe is written to directly.
 */
public final class AtomicFile implements AutoCloseable {
    /** As many links in a row as systems follow. */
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
        /** Writes all of it; the stream is closed by others. */
        void writeTo(OutputStream out) throws IOException;
    }

    /** Replaces a file by a text; its folder is made if need be. */
    public static void write(Path file, String text) throws IOException {
        write(file, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Replaces a file; its folder is made if need be. */
    public static void write(Path file, Content content) throws IOException {
        write(file, content, false);
    }

    /** The same; what is written outlives a power cut from the moment this returns. */
    public static void writeToDisk(Path file, Content content) throws IOException {
        write(file, content, true);
        Path folder = file.toRealPath().getParent();
        try (FileChannel names = FileChannel.open(folder, StandardOpenOption.READ)) {
            names.force(true);
        } catch (IOException e) {
            // Windows opens no folders, and has written the name already.
            return;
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

    /** Opens a file for new content, behind so many bytes of what an interrupted run has left. */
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

    /** Follows symbolic links to the file that would be written, which need not exist. */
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

    /** Opens a file, made if need be, that no other run has open; it is locked until the channel is closed. */
    public static FileChannel lock(Path file) throws IOException {
        while (true) {
            FileChannel channel = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            boolean locked = false;
            boolean isKept = false;
            try {
                locked = tryLock(channel);
                isKept = locked && Files.exists(file);
            } finally {
                if (!isKept) {
                    channel.close();
                }
            }
            if (isKept) {
                return channel;
            }
            if (!locked) {
                throw new IOException("another run is writing it");
            }
            // That other run has just gone, and the file with it: what is locked is no more.
        }
    }

    /** Whether a path is neither a file nor a folder nor nothing: a pipe, {@code /dev/null}. */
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

    /** Where the content is written, unbuffered. */
    public OutputStream stream() {
        return Channels.newOutputStream(channel);
    }

    /** Whether what an interrupted run has left ends within a line. */
    public boolean lineOpen() {
        return lineOpen;
    }

    /** Waits until what has been written is on the disk; some systems tell only then that it is full. */
    public void sync() throws IOException {
        if (!partial.equals(file)) {
            channel.force(true);
        }
    }

    /** Replaces the file by what has been written. */
    public void complete() throws IOException {
        if (partial.equals(file)) {
            channel.close();
            return;
        }
        try {
            // Under the lock where the system allows it, so that no other run comes between.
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

    /** Without {@link #complete} the partial content stays, to be continued, and the file is as it was. */
    @Override
    public void close() throws IOException {
        channel.close();
    }
}

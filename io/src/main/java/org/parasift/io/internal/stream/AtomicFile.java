package org.parasift.io.internal.stream;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.file.Destination;
import org.parasift.classify.internal.file.FileReplacement;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;

/**
 * Replaces a file in one step once its new content is complete. Until then the content is in {@code NAME.parasift.partial},
 * locked against other runs. An existing file is replaced only after the content is on disk. It keeps its permissions, and its
 * owner where the system allows it. Symbolic links are followed and kept. Devices, pipes and descriptors such as {@code
 * /dev/stdout} are written directly.
 */
public final class AtomicFile implements AutoCloseable {
    private final Path file;
    private final OutputStream stream;

    /** Null if the output is written directly. */
    private final @Nullable Partial partial;

    private boolean flushesName;

    /** The locked file with the new content. */
    private record Partial(Path path, FileChannel channel, boolean lineOpen) {}

    private AtomicFile(Path file, OutputStream stream, @Nullable Partial partial) {
        this.file = file;
        this.stream = stream;
        this.partial = partial;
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
    }

    private static void write(Path file, Content content, boolean toDisk) throws IOException {
        try {
            Path folder = FileReplacement.folderOf(file);
            if (!Files.isDirectory(folder)) { // which may be a link to one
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
                return new AtomicFile(file, Destination.openStream(file), null);
            }
            Path target = linked(file);
            if (Files.isDirectory(target)) {
                throw new IOException("a folder (expected a file name)");
            }
            Path folder = FileReplacement.folderOf(target);
            if (Files.notExists(folder)) {
                throw new IOException("no folder " + folder + " (expected one that exists)");
            }
            return open(target, FileReplacement.preparePartial(target), keep);
        } catch (IOException e) {
            throw new IOException(IoMessages.of(file.toString(), e), e);
        }
    }

    /** Follows symbolic links to the file that would be written, which need not exist. Throws if they form a loop. */
    public static Path linked(Path file) throws IOException {
        return Destination.linked(file);
    }

    private static AtomicFile open(Path file, Path partial, long keep) throws IOException {
        FileChannel channel = lock(partial);
        try {
            if (channel.size() < keep) {
                throw new ProblemException(Problem.of(partial + " has " + channel.size() + " bytes instead of " + keep)
                        .withRemedy(Phrase.START_AGAIN));
            }
            channel.truncate(keep).position(keep);
            return new AtomicFile(
                    file, Channels.newOutputStream(channel), new Partial(partial, channel, isLineOpen(channel, keep)));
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

    /** Returns whether a path is written directly, like a pipe, {@code /dev/null} or {@code /dev/stdout}. */
    public static boolean isDevice(Path file) {
        return Destination.isStream(file);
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
        return stream;
    }

    /** {@return whether the content kept from an interrupted run ends in the middle of a line} */
    public boolean lineOpen() {
        return partial != null && partial.lineOpen();
    }

    /** Reads the new content, including any kept from an interrupted run. It is empty if the output is written directly. */
    public InputStream written() {
        if (partial == null) {
            return InputStream.nullInputStream();
        }
        FileChannel channel = partial.channel(); // closing a second channel would release the lock
        return new BulkInput() {
            private long position;

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                int read = channel.read(ByteBuffer.wrap(into, offset, length), position);
                position += Math.max(0, read);
                return read;
            }
        };
    }

    /** Forces the content to disk, and its name as well on {@link #complete}. Some systems report a full disk only then. */
    public void sync() throws IOException {
        if (partial != null) {
            partial.channel().force(true);
            flushesName = true;
        }
    }

    /** Replaces the file with the new content. */
    public void complete() throws IOException {
        if (partial == null) {
            close();
            return;
        }
        if (Files.exists(file)) {
            partial.channel().force(true);
        }
        try {
            // Rename while holding the lock, where the system allows it, so that no other run can intervene.
            FileReplacement.replace(partial.path(), file);
            close();
        } catch (AccessDeniedException e) {
            close();
            FileReplacement.replace(partial.path(), file);
        }
        if (flushesName) {
            FileReplacement.flushFolder(FileReplacement.folderOf(file));
        }
    }

    /** Closes the file and deletes the new content. */
    public void discard() throws IOException {
        close();
        if (partial != null) {
            Files.deleteIfExists(partial.path());
        }
    }

    /** Closes the file. Without {@link #complete}, the target is unchanged and the partial content remains for resuming. */
    @Override
    public void close() throws IOException {
        stream.close();
    }
}

package org.parasift.classify;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * Reads and writes the {@code .psm} format: a header, tagged sections and a checksum. See docs/reference/model-format.md.
 * The format uses no class names or Java serialization. Every size and value is validated before use, and memory use is
 * proportional to the file size. The same model always gives the same bytes.
 */
public final class ModelFile {
    /** The file signature. Its last four bytes detect text-mode conversion. */
    static final byte[] MAGIC = {(byte) 0x89, 'P', 'S', 'M', '\r', '\n', 0x1A, '\n'};

    /** The newest version that is read and written. */
    static final int VERSION = 4;

    /** The longest chain of symbolic links that operating systems follow. */
    private static final int MAX_LINKS = 40;

    private ModelFile() {}

    /**
     * Writes a model, replacing an existing file atomically. A symbolic link is preserved and its target is replaced.
     *
     * @param model the model
     * @param file the destination
     * @throws IOException if writing fails
     */
    public static void write(Model model, Path file) throws IOException {
        Path target = file.toAbsolutePath();
        for (int links = 0; links < MAX_LINKS && Files.isSymbolicLink(target); links++) {
            target = target.resolveSibling(Files.readSymbolicLink(target));
        }
        Path directory = target.getParent();
        if (directory != null && !Files.isDirectory(directory)) { // which may be a link to one
            Files.createDirectories(directory);
        }
        if (Files.exists(target) && !Files.isRegularFile(target)) {
            Files.write(target, bytes(model)); // a pipe or a device, which cannot be replaced
            return;
        }
        Path partial = target.resolveSibling(target.getFileName() + ".partial");
        try {
            try (FileChannel out = FileChannel.open(
                    partial,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.WRITE)) {
                for (ByteBuffer left = ByteBuffer.wrap(bytes(model)); left.hasRemaining(); ) {
                    out.write(left);
                }
                out.force(false); // some systems tell only then that the disk is full
            }
            Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /**
     * Writes a model to a stream.
     *
     * @param model the model
     * @param out the destination, which stays open
     * @throws IOException if writing fails
     */
    public static void write(Model model, OutputStream out) throws IOException {
        container(ModelSections.version(model), to -> ModelSections.write(model, to), out);
    }

    /**
     * Reads a model from a file.
     *
     * @param file the model file
     * @return the model
     * @throws IOException if reading fails
     * @throws ModelFormatException if the file is not a model that this version supports
     */
    public static Model read(Path file) throws IOException {
        if (Files.size(file) > Integer.MAX_VALUE - 64) {
            throw new ModelFormatException(file + ": " + Files.size(file) + " bytes (expected less than 2 GB)");
        }
        try {
            return parse(Files.readAllBytes(file));
        } catch (ModelFormatException e) {
            throw new ModelFormatException(file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Reads a model from a stream.
     *
     * @param in the source, which is read to its end and stays open
     * @return the model
     * @throws IOException if reading fails
     * @throws ModelFormatException if the data is not a model that this version supports
     */
    public static Model read(InputStream in) throws IOException {
        return parse(in.readAllBytes());
    }

    static byte[] bytes(Model model) {
        return container(ModelSections.version(model), out -> ModelSections.write(model, out));
    }

    /** Writes the sections of a file. */
    interface Sections {
        void write(DataOutputStream out) throws IOException;
    }

    /** Wraps sections in the header and checksum. */
    static byte[] container(int version, Sections sections) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            container(version, sections, bytes);
        } catch (IOException e) {
            throw new IllegalStateException("writing into memory", e);
        }
        return bytes.toByteArray();
    }

    private static void container(int version, Sections sections, OutputStream target) throws IOException {
        CRC32C sum = new CRC32C();
        DataOutputStream out = new DataOutputStream(new CheckedOutputStream(target, sum));
        out.write(MAGIC);
        out.writeInt(version);
        sections.write(out);
        out.writeInt((int) sum.getValue());
    }

    static Model parse(byte[] bytes) {
        return ModelSections.read(open(bytes));
    }

    /** Verifies the header and checksum, and returns a reader positioned at the first section. */
    static ModelReader open(byte[] bytes) {
        int differs = Arrays.mismatch(MAGIC, bytes);
        if (differs >= 0 && differs < MAGIC.length) {
            throw new ModelFormatException("not a Parasift model: "
                    + (differs == bytes.length
                            ? "it ends after " + bytes.length + " bytes"
                            : "byte " + differs + " does not match the file signature"));
        }
        if (bytes.length < MAGIC.length + 8) {
            throw new ModelFormatException("truncated: it ends after " + bytes.length + " bytes");
        }
        ModelReader in = new ModelReader(bytes, bytes.length - 4);
        in.skip(MAGIC.length);
        int version = in.readInt("version");
        if (version < 1 || version > VERSION) {
            throw new ModelFormatException("format version " + Integer.toUnsignedString(version)
                    + " (this program reads versions 1 to " + VERSION + ")");
        }
        CRC32C sum = new CRC32C();
        sum.update(bytes, 0, bytes.length - 4);
        int written = ByteBuffer.wrap(bytes).getInt(bytes.length - 4);
        if ((int) sum.getValue() != written) {
            throw new ModelFormatException("damaged or truncated: checksum " + Integer.toHexString((int) sum.getValue())
                    + " of " + bytes.length + " bytes, " + Integer.toHexString(written) + " is stored in the file");
        }
        return in;
    }
}

package org.parasift.classify.internal.format;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.parasift.classify.ModelFormatException;

/** Reads and writes the header, tagged sections and checksum that all kinds of model share. */
public final class ModelContainer {
    /** The file signature. Its last four bytes detect text-mode conversion. */
    private static final byte[] MAGIC = {(byte) 0x89, 'P', 'S', 'M', '\r', '\n', 0x1A, '\n'};

    /** The newest version that is read and written. */
    static final int VERSION = 12;

    /** The tag of the first section of a multi-label model. */
    public static final String MULTI_LABEL = "MLAB";

    private static final int TAG_LENGTH = 4;

    /** The number of bytes up to the end of the first section's tag. */
    public static final int HEAD_LENGTH = MAGIC.length + Integer.BYTES + TAG_LENGTH;

    private final Map<String, ModelReader> sections = new HashMap<>();
    private final Set<String> unread = new LinkedHashSet<>();

    /** Splits a file into its sections, which must appear in the order of the given tags. */
    public ModelContainer(ModelReader in, List<String> tags) {
        int at = -1;
        while (in.hasMore()) {
            String name = readTag(in);
            int place = tags.indexOf(name);
            if (place < 0 && name.equals("MRK1")) {
                throw new ModelFormatException(
                        "this is a markup model (use it with --markup-model, or with Markup.read in Java)");
            }
            if (place < 0 && name.equals(MULTI_LABEL)) {
                throw new ModelFormatException(
                        "this is a multi-label model (use it with predict, evaluate, compare, explain or"
                                + " inspect, or with MultiLabelClassifier in Java)");
            }
            if (place <= at) {
                throw new ModelFormatException("section '" + name + "' "
                        + (place < 0 ? "is unknown to this version" : "is repeated or out of order"));
            }
            at = place;
            unread.add(name);
            sections.put(name, in.slice(in.readInt("size of section " + name), "section " + name));
        }
    }

    private static String readTag(ModelReader in) {
        return new String(in.readBytes(TAG_LENGTH, "section tag"), StandardCharsets.ISO_8859_1);
    }

    /** Wraps sections in the header and checksum. */
    public static void write(int version, ModelWriter.Output<ModelWriter> sections, OutputStream target)
            throws IOException {
        CRC32C sum = new CRC32C();
        ModelWriter out = new ModelWriter(new CheckedOutputStream(target, sum));
        out.write(MAGIC);
        out.writeInt(version);
        sections.write(out);
        out.writeInt((int) sum.getValue());
    }

    /** Verifies the header and checksum, and returns a reader positioned at the first section. */
    public static ModelReader open(byte[] bytes) {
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

    /** Returns whether the first bytes of a file are those of a multi-label model. */
    public static boolean isMultiLabel(byte[] head) {
        return head.length >= HEAD_LENGTH
                && new String(head, HEAD_LENGTH - TAG_LENGTH, TAG_LENGTH, StandardCharsets.ISO_8859_1)
                        .equals(MULTI_LABEL);
    }

    /** Copies a model of any kind with one more entry in its manifest. All other sections keep their bytes. */
    public static void copyWithEntry(byte[] model, String key, String value, OutputStream target) throws IOException {
        ModelReader in = open(model);
        int version = ByteBuffer.wrap(model).getInt(MAGIC.length);
        write(version, out -> copySections(in, key, value, out), target);
    }

    private static void copySections(ModelReader in, String key, String value, ModelWriter out) throws IOException {
        while (in.hasMore()) {
            String tag = readTag(in);
            byte[] content = in.readBlock("section " + tag);
            if (tag.equals("MANI")) {
                SortedMap<String, String> manifest =
                        new TreeMap<>(readManifest(new ModelReader(content, content.length)));
                manifest.put(key, value);
                out.section(tag, to -> to.writeMap(manifest, to::writeText, to::writeText));
            } else {
                out.section(tag, to -> to.write(content));
            }
        }
    }

    public static SortedMap<String, String> readManifest(ModelReader from) {
        return from.readMap(8, "manifest", () -> from.readText("manifest key"), () -> from.readText("manifest value"));
    }

    /** Returns the tag of the first section that has not been read. */
    public Optional<String> firstUnread() {
        return unread.stream().findFirst();
    }

    public boolean has(String tag) {
        return sections.containsKey(tag);
    }

    public <T> Optional<T> optional(String tag, Function<ModelReader, T> reader) {
        return has(tag) ? Optional.of(required(tag, reader)) : Optional.empty();
    }

    /** Reads a section and verifies that no bytes remain. */
    public <T> T required(String tag, Function<ModelReader, T> reader) {
        ModelReader from = sections.get(tag);
        if (from == null) {
            throw new ModelFormatException("section " + tag + " is missing");
        }
        unread.remove(tag);
        T read = reader.apply(from);
        from.end("section " + tag);
        return read;
    }
}

package org.parasift.classify;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/** Reads and writes the header, tagged sections and checksum that text and markup models share. */
final class ModelContainer {
    /** The file signature. Its last four bytes detect text-mode conversion. */
    static final byte[] MAGIC = {(byte) 0x89, 'P', 'S', 'M', '\r', '\n', 0x1A, '\n'};

    /** The newest version that is read and written. */
    static final int VERSION = 4;

    private ModelContainer() {}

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

    static void container(int version, Sections sections, OutputStream target) throws IOException {
        CRC32C sum = new CRC32C();
        DataOutputStream out = new DataOutputStream(new CheckedOutputStream(target, sum));
        out.write(MAGIC);
        out.writeInt(version);
        sections.write(out);
        out.writeInt((int) sum.getValue());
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

    /** Splits a file into its sections, which must appear in the order of the given tags. */
    static Map<String, ModelReader> sections(ModelReader in, List<String> tags) {
        Map<String, ModelReader> sections = new LinkedHashMap<>();
        int at = -1;
        while (in.hasMore()) {
            StringBuilder tag = new StringBuilder();
            for (int i = 0; i < 4; i++) {
                tag.append((char) in.readByte("section tag"));
            }
            String name = tag.toString();
            int place = tags.indexOf(name);
            if (place < 0 && name.equals("MRK1")) {
                throw new ModelFormatException("this is a markup model (use --markup-model)");
            }
            if (place <= at) {
                throw new ModelFormatException("section '" + name + "' "
                        + (place < 0 ? "is unknown to this version" : "is repeated or out of order"));
            }
            at = place;
            sections.put(name, in.slice(in.readInt("size of section " + name), "section " + name));
        }
        return sections;
    }

    static void writeOmitted(Set<FixedRule> rules, DataOutputStream out) throws IOException {
        optional("OMIT", out, Optional.of(rules).filter(some -> !some.isEmpty()), FixedRule::write);
    }

    static Set<FixedRule> readOmitted(Map<String, ModelReader> sections) {
        return optional(sections, "OMIT", FixedRule::read).orElse(Set.of());
    }

    static void writeManifest(SortedMap<String, String> manifest, ModelWriter to) throws IOException {
        to.writeInt(manifest.size());
        for (Map.Entry<String, String> entry : manifest.entrySet()) {
            to.writeText(entry.getKey());
            to.writeText(entry.getValue());
        }
    }

    static SortedMap<String, String> readManifest(ModelReader from) {
        SortedMap<String, String> manifest = new TreeMap<>();
        int count = from.readCount(8, "manifest");
        for (int i = 0; i < count; i++) {
            manifest.put(from.readText("manifest key"), from.readText("manifest value"));
        }
        return manifest;
    }

    static <T> Optional<T> optional(Map<String, ModelReader> sections, String tag, Reader<T> reader) {
        return sections.containsKey(tag) ? Optional.of(all(sections, tag, reader)) : Optional.empty();
    }

    /** Reads a section and verifies that no bytes remain. */
    static <T> T all(Map<String, ModelReader> sections, String tag, Reader<T> reader) {
        ModelReader from = sections.get(tag);
        if (from == null) {
            throw new ModelFormatException("section " + tag + " is missing");
        }
        T read = reader.read(from);
        from.end("section " + tag);
        return read;
    }

    interface Reader<T> {
        T read(ModelReader from);
    }

    interface Writer {
        void write(ModelWriter to) throws IOException;
    }

    interface PartWriter<T> {
        void write(T part, ModelWriter to) throws IOException;
    }

    static <T> void optional(String tag, DataOutputStream out, Optional<T> part, PartWriter<T> writer)
            throws IOException {
        if (part.isPresent()) {
            section(tag, out, to -> writer.write(part.get(), to));
        }
    }

    static void section(String tag, DataOutputStream out, Writer writer) throws IOException {
        ChunkedBuffer bytes = new ChunkedBuffer();
        try (ModelWriter to = new ModelWriter(bytes)) {
            writer.write(to);
        }
        out.write(tag.getBytes(StandardCharsets.US_ASCII));
        out.writeInt(bytes.size());
        bytes.writeTo(out);
    }
}

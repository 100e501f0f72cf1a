package org.parasift.classify.internal.format;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.parasift.classify.FixedRule;
import org.parasift.classify.ModelFormatException;

/** Reads and writes the header, tagged sections and checksum that all kinds of model share. */
public final class ModelContainer {
    /** The file signature. Its last four bytes detect text-mode conversion. */
    private static final byte[] MAGIC = {(byte) 0x89, 'P', 'S', 'M', '\r', '\n', 0x1A, '\n'};

    /** The newest version that is read and written. */
    static final int VERSION = 10;

    /** The tag of the first section of a multi-label model. */
    public static final String MULTI_LABEL = "MLAB";

    private final Map<String, ModelReader> sections = new HashMap<>();

    /** Splits a file into its sections, which must appear in the order of the given tags. */
    public ModelContainer(ModelReader in, List<String> tags) {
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
            sections.put(name, in.slice(in.readInt("size of section " + name), "section " + name));
        }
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

    /** Writes the section {@code OMIT}, if any rule is omitted. */
    public static void writeOmitted(Set<FixedRule> rules, ModelWriter out) throws IOException {
        if (!rules.isEmpty()) {
            List<String> names = rules.stream().map(FixedRule::name).sorted().toList();
            out.section("OMIT", to -> to.writeTexts(names));
        }
    }

    /** Reads the section {@code OMIT}; throws {@link IllegalArgumentException} for an unknown rule. */
    public Set<FixedRule> omitted() {
        Set<FixedRule> rules = EnumSet.noneOf(FixedRule.class);
        for (String name :
                optional("OMIT", from -> from.readTexts("omitted rules")).orElse(List.of())) {
            rules.add(FixedRule.valueOf(name));
        }
        return Collections.unmodifiableSet(rules);
    }

    public static SortedMap<String, String> readManifest(ModelReader from) {
        return from.readMap(8, "manifest", () -> from.readText("manifest key"), () -> from.readText("manifest value"));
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
        T read = reader.apply(from);
        from.end("section " + tag);
        return read;
    }
}

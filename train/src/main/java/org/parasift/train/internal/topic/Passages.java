package org.parasift.train.internal.topic;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.features.internal.vectors.VectorTable;

/** Reads the subword counts of passages that were translated into many languages. They come with the current built-in table. */
final class Passages {
    private Passages() {}

    /** The distinct subwords of a text. Each number holds a row of the table above an 8-bit count. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record Passage(int[] packed) {
        int size() {
            return packed.length;
        }

        int row(int index) {
            return packed[index] >>> Byte.SIZE;
        }

        int count(int index) {
            return packed[index] & 0xFF;
        }
    }

    /** Returns the same passages in each language, by ISO 639-1 code; no language for any other table. */
    static SortedMap<String, List<Passage>> of(VectorTable table) {
        SortedMap<String, List<Passage>> byLanguage = new TreeMap<>();
        if (!table.name().equals(VectorTable.BUILT_IN)) {
            return byLanguage;
        }
        ByteBuffer in = TableResources.read(table.name(), "passages");
        for (int languages = in.getInt(); languages > 0; languages--) {
            String language = new String(TableResources.block(in), StandardCharsets.UTF_8);
            List<Passage> passages = new ArrayList<>();
            for (int count = in.getInt(); count > 0; count--) {
                byte[] bytes = TableResources.block(in);
                int[] packed = new int[bytes.length / Integer.BYTES];
                ByteBuffer.wrap(bytes).asIntBuffer().get(packed);
                passages.add(new Passage(packed));
            }
            byLanguage.put(language, passages);
        }
        return byLanguage;
    }
}

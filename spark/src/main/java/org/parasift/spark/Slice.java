package org.parasift.spark;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.esotericsoftware.kryo.serializers.JavaSerializer;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The input of one task and one output file: several files, or part of one.
 *
 * @param files their URIs
 * @param from the first byte; 0 for whole files
 * @param to the end offset, exclusive; {@link Long#MAX_VALUE} for whole files
 * @param firstLine the number of the line at {@code from}, counted from 1; 0 for whole files
 */
@DefaultSerializer(JavaSerializer.class) // Kryo 4 cannot serialize records
record Slice(ArrayList<String> files, long from, long to, long firstLine) implements Serializable {
    /** Small files share a slice up to this many bytes. */
    private static final long LARGEST = 64L << 20;

    /** Even a small corpus gets this many slices, so that several cores have work. */
    private static final int MIN_SLICES = 16;

    private static final long SMALLEST = 1 << 20;

    /** Opening a file takes time however small it is. */
    private static final int MAX_FILES = 1000;

    /** Returns the slice size for a corpus. It does not depend on the cluster, so neither does the output. */
    static long size(List<CorpusFile> files) {
        long all = files.stream().mapToLong(CorpusFile::length).sum();
        return Math.clamp(all / MIN_SLICES, SMALLEST, LARGEST);
    }

    /**
     * Splits a corpus into slices, in file order.
     *
     * @param size the slice size in bytes
     * @param cuts the parts of those large files that can be split
     */
    static List<Slice> of(List<CorpusFile> files, long size, Map<String, List<Slice>> cuts) {
        List<Slice> slices = new ArrayList<>();
        List<String> together = new ArrayList<>();
        long held = 0;
        for (CorpusFile file : files) {
            if (!together.isEmpty() && (held + file.length() > size || together.size() == MAX_FILES)) {
                slices.add(whole(together));
                together.clear();
                held = 0;
            }
            if (file.length() > size) {
                slices.addAll(cuts.getOrDefault(file.name(), List.of(whole(List.of(file.name())))));
            } else {
                together.add(file.name());
                held += file.length();
            }
        }
        if (!together.isEmpty()) {
            slices.add(whole(together));
        }
        return slices;
    }

    static Stream<String> filesOf(List<Slice> slices) {
        return slices.stream().flatMap(slice -> slice.files().stream()).distinct();
    }

    static Slice whole(List<String> files) {
        return new Slice(new ArrayList<>(files), 0, Long.MAX_VALUE, 0);
    }

    static Slice part(String file, long from, long to, long firstLine) {
        return new Slice(new ArrayList<>(List.of(file)), from, to, firstLine);
    }

    /** Returns this slice restricted to one of its files. */
    Slice only(String file) {
        return part(file, from, to, firstLine);
    }

    boolean isPart() {
        return firstLine > 0;
    }
}

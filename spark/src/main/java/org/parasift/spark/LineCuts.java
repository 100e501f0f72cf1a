package org.parasift.spark;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.esotericsoftware.kryo.serializers.JavaSerializer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.spark.api.java.JavaSparkContext;

/**
 * Finds where a large file can be split: at the start of a line that is a complete JSON object, provided that the first line is one
 * too. Other files are read by one task each, because a table, an array or the paragraph rows of articles cannot be read from the middle.
 */
final class LineCuts {
    /** Files are never split before a longer line. */
    private static final int LONGEST = 1 << 22;

    private static final int MAX_TASKS = 10_000;
    private static final Pattern COMPRESSED = Pattern.compile("(?i)\\.(gz|zst|xz|br)$");
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private LineCuts() {}

    /** A byte range of a file. */
    @DefaultSerializer(JavaSerializer.class) // Kryo 4 cannot serialize records
    record Stretch(String file, long from, long to) implements Serializable {}

    /**
     * The result of scanning a range.
     *
     * @param start the offset of the first line that starts in it; -1 if there is none or the file cannot be cut there
     * @param lines the number of lines that end in it
     */
    @DefaultSerializer(JavaSerializer.class) // Kryo 4 cannot serialize records
    record Found(long start, long lines) implements Serializable {}

    /** Returns the slices of every large file that can be cut. Runs at most two jobs for any number of files. */
    static Map<String, List<Slice>> cut(
            List<CorpusFile> files, long size, SliceReader reader, JavaSparkContext context) {
        List<CorpusFile> large = files.stream()
                .filter(file ->
                        file.length() > size && !COMPRESSED.matcher(file.name()).find())
                .toList();
        List<Found> heads = scan(large.stream().map(file -> new Stretch(file.name(), 0, 1)), reader, context);
        List<CorpusFile> jsonl = IntStream.range(0, large.size())
                .filter(i -> heads.get(i).start == 0)
                .mapToObj(large::get)
                .toList();
        List<Found> found = scan(jsonl.stream().flatMap(file -> stretches(file, size).stream()), reader, context);
        Map<String, List<Slice>> slices = new HashMap<>();
        int first = 0;
        for (CorpusFile file : jsonl) {
            List<Stretch> own = stretches(file, size);
            slices.put(file.name(), slices(file, own, found.subList(first, first + own.size())));
            first += own.size();
        }
        return slices;
    }

    private static List<Found> scan(Stream<Stretch> ranges, SliceReader reader, JavaSparkContext context) {
        List<Stretch> stretches = ranges.toList();
        return stretches.isEmpty()
                ? List.of()
                : context.parallelize(stretches, Math.min(stretches.size(), MAX_TASKS))
                        .map(stretch -> scan(stretch, reader))
                        .collect();
    }

    private static List<Stretch> stretches(CorpusFile file, long size) {
        return LongStream.iterate(0, from -> from < file.length(), from -> from + size)
                .mapToObj(from -> new Stretch(file.name(), from, Math.min(file.length(), from + size)))
                .toList();
    }

    private static List<Slice> slices(CorpusFile file, List<Stretch> stretches, List<Found> found) {
        List<Slice> slices = new ArrayList<>();
        long from = 0;
        long firstLine = 1;
        long line = 1;
        for (int i = 0; i < found.size(); i++) {
            long start = found.get(i).start;
            if (i > 0 && start >= 0) {
                slices.add(Slice.part(file.name(), from, start, firstLine));
                from = start;
                firstLine = line + (start > stretches.get(i).from ? 1 : 0);
            }
            line += found.get(i).lines;
        }
        slices.add(
                from == 0
                        ? Slice.whole(List.of(file.name()))
                        : Slice.part(file.name(), from, file.length(), firstLine));
        return slices;
    }

    private static Found scan(Stretch stretch, SliceReader reader) throws IOException {
        long start = stretch.from == 0 ? 0 : -1;
        long lines = 0;
        // The preceding byte shows whether the range starts a line.
        long at = Math.max(0, stretch.from - 1);
        try (InputStream in = reader.open(stretch.file, at, stretch.to)) {
            byte[] buffer = new byte[1 << 16];
            for (int read = in.read(buffer); read > 0; read = in.read(buffer)) {
                for (int i = 0; i < read; i++) {
                    if (buffer[i] == '\n') {
                        lines += at + i >= stretch.from ? 1 : 0;
                        start = start < 0 ? at + i + 1 : start;
                    }
                }
                at += read;
            }
        }
        boolean canCut = start >= 0
                && start < stretch.to
                && isObject(reader, stretch.file, start)
                && (start > 0 || reader.hasSeparateTexts(List.of(stretch.file)));
        return new Found(canCut ? start : -1, lines);
    }

    /** Returns whether a line is a complete object. */
    private static boolean isObject(SliceReader reader, String file, long start) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try (InputStream in = new BufferedInputStream(reader.open(file, start, start + LONGEST))) {
            for (int b = in.read(); b >= 0 && b != '\n'; b = in.read()) {
                line.write(b);
            }
        }
        byte[] bytes = line.toByteArray();
        boolean candidate = bytes.length > 0 && bytes.length < LONGEST && bytes[0] == '{';
        try {
            return candidate && MAPPER.readTree(bytes).isObject();
        } catch (JsonProcessingException e) {
            return false;
        }
    }
}

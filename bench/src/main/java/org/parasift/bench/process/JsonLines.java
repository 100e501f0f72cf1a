package org.parasift.bench.process;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.parasift.bench.report.BenchException;
import org.parasift.io.internal.stream.Decompression;

/** The first records of a JSON Lines file, from which inputs of any size are written. */
record JsonLines(List<String> lines) {
    private static final ObjectMapper JSON = new ObjectMapper();

    JsonLines {
        lines = List.copyOf(lines);
    }

    /**
     * Reads at most {@code limit} records from a file, which may be compressed.
     *
     * @throws BenchException if there is no record, or one lacks the string {@code field}
     */
    static JsonLines read(Path file, String field, int limit) throws IOException {
        List<String> lines = new ArrayList<>();
        try (InputStream in = Files.newInputStream(file);
                BufferedReader reader = new BufferedReader(new InputStreamReader(
                        Decompression.open(in, file.toString(), Decompression.USUAL_RATIO), StandardCharsets.UTF_8))) {
            int number = 0;
            for (String line = reader.readLine(); line != null && lines.size() < limit; line = reader.readLine()) {
                number++;
                if (!line.isBlank()) {
                    requireField(line, field, file + ":" + number);
                    lines.add(line);
                }
            }
        }
        if (lines.isEmpty()) {
            throw new BenchException(file + ": no records (expected JSON Lines with the field '" + field + "')");
        }
        return new JsonLines(lines);
    }

    private static void requireField(String line, String field, String position) {
        try {
            if (!JSON.readTree(line).path(field).isTextual()) {
                throw new BenchException(position + ": no field '" + field + "' (expected a string)");
            }
        } catch (JacksonException e) {
            throw new BenchException(position + ": invalid JSON (expected one object per line)", e);
        }
    }

    /** Writes the first {@code count} records, starting again after the last. */
    Path write(Path file, int count) throws IOException {
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            for (int i = 0; i < count; i++) {
                out.append(lines.get(i % lines.size())).append('\n');
            }
        }
        return file;
    }
}

package org.parasift.bench.report;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.parasift.io.internal.json.JsonWriter;
import org.parasift.io.internal.stream.AtomicFile;

/**
 * A speed benchmark run: its conditions, its measurements and the raw results, which are JMH's JSON or the individual runs
 * of whole processes.
 */
public record Report(RunInfo run, List<Measurement> measurements, JsonNode raw) {
    private static final ObjectMapper JSON = new ObjectMapper();

    public Report {
        measurements = List.copyOf(measurements);
    }

    /**
     * Reads a report.
     *
     * @throws BenchException if the file is not a speed report
     */
    public static Report read(Path file) throws IOException {
        try {
            return JSON.readValue(Files.readString(file), Report.class);
        } catch (JacksonException e) {
            throw notAReport(file, e.getOriginalMessage(), e);
        }
    }

    static BenchException notAReport(Path file, String reason, Exception cause) {
        String first = reason.lines().findFirst().orElse("");
        return new BenchException(file + ": not a report of parasift bench (" + first + ")", cause);
    }

    /** Writes the report; the same report gives the same bytes. */
    public void write(Path file) throws IOException {
        AtomicFile.write(file, JsonWriter.indented(this));
    }

    /** Returns the measurements by group, fastest first. */
    public Map<String, List<Measurement>> groups() {
        Map<String, List<Measurement>> groups = new LinkedHashMap<>();
        measurements.forEach(it ->
                groups.computeIfAbsent(it.group(), key -> new ArrayList<>()).add(it));
        Comparator<Measurement> bySpeed = Comparator.comparingDouble(Measurement::value);
        groups.values().forEach(group -> group.sort(bySpeed.reversed()));
        return groups;
    }

    /** Returns the reference for speedups: the one named parasift, or else Parasift's fastest, or else the fastest. */
    static Measurement yardstick(List<Measurement> fastestFirst) {
        return fastestFirst.stream()
                .filter(m -> m.ours() && m.name().equals("parasift"))
                .findFirst()
                .or(() -> fastestFirst.stream().filter(Measurement::ours).findFirst())
                .orElse(fastestFirst.getFirst());
    }
}

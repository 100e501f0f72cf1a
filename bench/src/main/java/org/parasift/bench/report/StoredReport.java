package org.parasift.bench.report;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * A report's JSON file of either kind, laid out as a page.
 *
 * @param stem the file name without {@code .json}
 * @param speeds the measurements, if the file is a {@link Report} rather than a {@link ScoreReport}
 */
public record StoredReport(String stem, ReportPage page, Optional<Report> speeds) {
    /**
     * Reads a report, together with {@code STEM-notes.md} if that file exists.
     *
     * @throws BenchException if the file is not a report
     */
    public static StoredReport read(Path file) throws IOException {
        String stem = String.valueOf(file.getFileName()).replaceFirst("\\.json$", "");
        Path notesFile = file.resolveSibling(stem + "-notes.md");
        String notes = Files.exists(notesFile) ? Files.readString(notesFile) : "";
        try {
            JsonNode json = new ObjectMapper().readTree(Files.readString(file));
            if (!json.path("run").isObject()) {
                throw new IllegalArgumentException("no \"run\" object");
            }
            if (!json.path("tables").isArray()) {
                Report speeds = Report.read(file);
                return new StoredReport(stem, SpeedPage.of(speeds).withNotes(notes), Optional.of(speeds));
            }
            ScoreReport report = ScorePages.present(ScoreReport.read(json, stem));
            Map<String, String> conditions = ScoreReport.strings(json.path("run"));
            return new StoredReport(stem, report.page(conditions).withNotes(notes), Optional.empty());
        } catch (JacksonException e) {
            throw Report.notAReport(file, e.getOriginalMessage(), e);
        } catch (IllegalArgumentException e) {
            throw Report.notAReport(file, String.valueOf(e.getMessage()), e);
        }
    }
}

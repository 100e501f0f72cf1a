package org.parasift.bench.report;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.stream.AtomicFile;

/** A folder of reports. Pages are always rendered from the stored JSON, so rendering them again gives the same bytes. */
public record Reports(Path folder) {
    /** Returns the requested folder, or else {@code bench/reports} for a run to publish, or else {@code bench/target/reports}. */
    public static Reports in(@Nullable Path requested, boolean publish) {
        String standard = publish ? "bench/reports" : "bench/target/reports";
        return new Reports(requested == null ? root().resolve(standard) : requested);
    }

    /** Returns the project folder that the launcher sets, or the working directory. */
    public static Path root() {
        return Path.of(System.getProperty("parasift.root", ""));
    }

    /** Writes {@code stem.json} and its pages, and prints the report and any reasons to doubt it. */
    public void write(String stem, Report report, PrintWriter out, Consumer<String> warn) throws IOException {
        Path json = folder.resolve(stem + ".json");
        setNotesAside(stem, warn);
        report.write(json);
        out.print(render(json).page().markdown());
        out.println();
        out.println("report: " + folder.resolve(stem + ".html"));
        SpeedPage.warnings(report).forEach(warn);
    }

    /** Writes {@code NAME.json} and its pages, and returns the Markdown page. */
    public String write(ScoreReport report, Map<String, String> conditions, Consumer<String> warn) throws IOException {
        Path json = folder.resolve(report.name() + ".json");
        setNotesAside(report.name(), warn);
        AtomicFile.write(json, report.json(conditions));
        return render(json).page().markdownWithCharts(report.name());
    }

    /** Renames the notes of a report that is about to be replaced, because they describe its input and results. */
    private void setNotesAside(String stem, Consumer<String> warn) throws IOException {
        Path notes = folder.resolve(stem + "-notes.md");
        if (!Files.exists(notes) || !Files.exists(folder.resolve(stem + ".json"))) {
            return;
        }
        Path old = folder.resolve(stem + "-notes.old.md");
        for (int number = 2; Files.exists(old); number++) {
            old = folder.resolve(stem + "-notes.old" + number + ".md");
        }
        Files.move(notes, old);
        warn.accept("moved the previous run's notes to " + old + "; if they still hold, rename them to "
                + notes.getFileName() + " and run parasift bench render " + folder);
    }

    /** Writes the Markdown page, its charts and the HTML page of a stored report. */
    public StoredReport render(Path json) throws IOException {
        StoredReport report = StoredReport.read(json);
        String stem = report.stem();
        for (Map.Entry<String, String> chart : report.page().charts(stem).entrySet()) {
            AtomicFile.write(folder.resolve(chart.getKey()), chart.getValue());
        }
        AtomicFile.write(folder.resolve(stem + ".md"), report.page().markdownWithCharts(stem));
        AtomicFile.write(folder.resolve(stem + ".html"), report.page().html());
        return report;
    }

    /** Renders every report in the folder, writes {@code index.md} and {@code index.html}, and returns the count. */
    public int renderAll() throws IOException {
        List<StoredReport> reports = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path json : files.filter(file -> file.toString().endsWith(".json"))
                    .sorted()
                    .toList()) {
                reports.add(render(json));
            }
        }
        if (reports.isEmpty()) {
            throw new BenchException(folder + ": contains no .json report");
        }
        IndexPage index = new IndexPage(reports);
        AtomicFile.write(folder.resolve("index.md"), index.markdown());
        AtomicFile.write(folder.resolve("index.html"), index.html());
        return reports.size();
    }
}

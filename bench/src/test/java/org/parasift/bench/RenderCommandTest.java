package org.parasift.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.bench.report.Reports;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.StoredReport;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue;
import org.parasift.bench.report.TableValue.Estimate;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

@Tag("slow")
@Tag("ci")
class RenderCommandTest {
    private final StringWriter out = new StringWriter();
    private final List<String> warnings = new ArrayList<>();

    @TempDir
    Path folder;

    private static ScoreReport report() {
        List<List<Object>> rows = List.of(
                List.of("a", TableValue.strong("ours"), TableValue.percent(new Estimate(0.8, 0.7, 0.9)), 1200),
                List.of("a", "<b>rule</b>", 0.4, 1200),
                List.of("b", "unmeasured", "–", 0));
        Table table = new Table("Scores", "Uses `code`.", "Set | System | F1 | Rows", rows)
                .withChart("Spam F1", "F1", "System", "Set");
        return new ScoreReport("demo", "Demo", List.of(table), new TreeMap<>(), "data").withFinding("F1 is 0.8.");
    }

    @Test
    void storedJsonRendersTheSamePage() throws IOException {
        Map<String, String> conditions = Map.of("Machine", "some CPU");
        new Reports(folder).write(report(), conditions, warnings::add);
        assertThat(folder.resolve("demo.html"))
                .hasContent(report().page(conditions).html());
    }

    @Test
    void findingComesFirstAndMachineDetailsLast() throws IOException {
        Files.writeString(folder.resolve("demo-notes.md"), "A *note* <script>.\n");
        new Reports(folder).write(report(), Map.of("Machine", "some CPU"), warnings::add);
        assertThat(folder.resolve("demo.md"))
                .content()
                .containsSubsequence("F1 is 0.8.", "](charts/demo-1.svg)", "| **ours** |", "A *note*", "some CPU");
        assertThat(folder.resolve("demo.html"))
                .content()
                .containsSubsequence("F1 is 0.8.", "<svg", "<table", "A <em>note</em>", "some CPU")
                .doesNotContain("<b>", "<script>");
    }

    @Test
    void newRunSetsEarlierNotesAsideWithoutLosingAny() throws IOException {
        Reports reports = new Reports(folder);
        reports.write(report(), Map.of(), warnings::add);
        for (String note : List.of("First note.", "Second note.")) {
            Files.writeString(folder.resolve("demo-notes.md"), note);
            reports.renderAll();
            assertThat(folder.resolve("demo.md")).content().contains(note);
            assertThat(reports.write(report(), Map.of(), warnings::add)).doesNotContain(note);
        }
        assertThat(folder.resolve("demo-notes.old.md")).hasContent("First note.");
        assertThat(folder.resolve("demo-notes.old2.md")).hasContent("Second note.");
        assertThat(warnings).hasSize(2).first().asString().contains("demo-notes.old.md");
    }

    @Test
    void barsAreProportionalAndOnlyIntervalsGetErrorBars() throws Exception {
        new Reports(folder).write(report(), Map.of(), warnings::add);
        Path svg = folder.resolve("charts/demo-1.svg");
        NodeList bars = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(svg.toFile())
                .getElementsByTagName("rect");
        assertThat(bars.getLength()).isEqualTo(2);
        assertThat(width(bars, 0) / width(bars, 1)).isBetween(1.99, 2.01);
        assertThat(svg).content().containsOnlyOnce("class=\"range\"").containsOnlyOnce("class=\"ours\"");
    }

    private static double width(NodeList bars, int index) {
        return Double.parseDouble(((Element) bars.item(index)).getAttribute("width"));
    }

    @Test
    void everyPublishedReportHasAFindingAChartAndALinkOnTheIndex() throws IOException {
        List<Path> published;
        try (Stream<Path> files = Files.list(Reports.root().resolve("bench/reports"))) {
            published = files.filter(file -> file.toString().endsWith(".json")).toList();
        }
        for (Path json : published) {
            Files.copy(json, folder.resolve(json.getFileName()));
        }
        assertThat(run("render", folder.toString())).as("%s", out).isZero();
        String index = Files.readString(folder.resolve("index.md"));
        for (Path json : published) {
            StoredReport report = StoredReport.read(json);
            assertThat(report.page().finding()).as(report.stem()).containsPattern("\\d.*\\.$");
            assertThat(report.page().charts(report.stem())).as(report.stem()).isNotEmpty();
            assertThat(index).containsOnlyOnce("(" + report.stem() + ".md)");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "null", "{}", "[]", "{\"run\": {}, \"tables\": [{\"chart\": 3}]}", "{\"measurements\": []}"})
    void otherJsonIsRefusedByName(String json) throws IOException {
        Files.writeString(folder.resolve("other.json"), json);
        assertThat(run("render", folder.toString())).isEqualTo(1);
        assertThat(out.toString()).contains("other.json: not a report").hasLineCount(1);
    }

    private int run(String... arguments) {
        PrintWriter writer = new PrintWriter(out, true);
        return Main.commandLine().setOut(writer).setErr(writer).execute(arguments);
    }
}

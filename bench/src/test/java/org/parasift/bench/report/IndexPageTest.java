package org.parasift.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.parasift.bench.report.Headline.Figure;
import org.parasift.bench.report.TableValue.Estimate;

class IndexPageTest {
    private static final String PEERS_COLUMNS = "System | Spam F1 | On-topic recall";
    private static final String HELD_OUT =
            "trained on newsgroups-train.csv (1200 rows); classified newsgroups-test.csv";
    private static final String GENERATED = "text generated from the seed articles, 10.0 MB";

    @Test
    void publishedIndexLeadsWithFiveResultsAndListsTheRestWithoutFigures() throws IOException {
        List<StoredReport> reports = published();
        List<Headline> headlines = Headlines.of(reports);
        assertThat(headlines)
                .extracting(Headline::title)
                .containsExactly("Training time", "Tokenizer", "Your own labels", "Boilerplate", "Topic");
        IndexPage index = new IndexPage(reports);
        for (Headline headline : headlines) {
            assertThat(headline.caveats()).isNotEmpty();
            assertThat(List.of(index.markdown(), index.html().replace("&#39;", "'")))
                    .allSatisfy(page -> assertThat(page)
                            .containsSubsequence(
                                    headline.ours().value(),
                                    headline.baseline().value(),
                                    headline.command(),
                                    "More reports")
                            .doesNotContain("†"));
        }
        String markdown = index.markdown();
        assertThat(markdown.substring(markdown.indexOf("## More reports"))).doesNotContainPattern("\\d\\.\\d|%|F1");
    }

    @Test
    void headlineRepeatsTheBiasesOfItsReportsFirstTable() throws IOException {
        assertThat(Headlines.of(published())).allSatisfy(headline -> {
            String method = headline.report().page().tables().getFirst().text();
            String caveats = String.join(" ", headline.caveats());
            assertThat(caveats.contains("informed")).as(caveats).isEqualTo(method.contains("results.md#bias"));
            assertThat(caveats.contains("model-labelled")).as(caveats).isEqualTo(method.contains("model-labelled"));
        });
    }

    @Test
    void bestBaselineIsShownEvenIfItWins() {
        StoredReport report = peers(
                PEERS_COLUMNS,
                List.of(
                        List.of("Parasift", new Estimate(0.6, 0.5, 0.7), 0.99),
                        List.of("weak", new Estimate(0.2, 0.1, 0.3), 0.5),
                        List.of("<strong>", new Estimate(0.7, 0.6, 0.8), 0.9)));
        IndexPage index = new IndexPage(List.of(report));
        assertThat(index.markdown())
                .contains(
                        "Spam F1 on 1,200 English articles",
                        "- Parasift: **0.600** (keeps 99.0% of the story lines)",
                        "- &lt;strong>: **0.700** (keeps 90.0% of the story lines)",
                        "intervals overlap")
                .doesNotContain("weak", "## Topic", "More reports");
        assertThat(index.html()).contains("&lt;strong&gt;<b>0.700</b>");
    }

    @Test
    void reportWithoutItsFiguresOrABaselineIsOnlyListed() {
        List<StoredReport> reports = List.of(
                peers("System | F1", List.of(List.of("Parasift", 0.6), List.of("other", 0.5))),
                peers(PEERS_COLUMNS, List.of(List.of("Parasift", 0.6, 0.99))),
                peers(PEERS_COLUMNS, List.of(List.of("Parasift", "–", "–"), List.of("other", 0.5, 0.9))),
                peers(PEERS_COLUMNS, List.of()));
        for (StoredReport report : reports) {
            IndexPage index = new IndexPage(List.of(report));
            assertThat(index.markdown())
                    .contains("## Reports on quality\n\n- [Peers](peers.md)\n")
                    .doesNotContain("Boilerplate");
            assertThat(index.html()).contains("<li><a href=\"peers.html\">Peers</a></li>");
        }
    }

    @Test
    void trainingTimeComesFromTheLatestRunOnAnyJdk() {
        List<StoredReport> reports = List.of(
                endToEnd(100, run("2027-02-01T00:00:00Z", HELD_OUT), 4),
                endToEnd(25, run("2027-01-01T00:00:00Z", HELD_OUT), 8));
        assertThat(Headlines.of(reports)).singleElement().satisfies(headline -> {
            assertThat(headline.ours())
                    .isEqualTo(new Figure("Parasift", "4.0 s", "test accuracy 90.0%, predicts 1.00 MB/s"));
            assertThat(headline.baseline())
                    .isEqualTo(new Figure("slow", "20.0 s", "test accuracy 80.0%, predicts 1.00 MB/s"));
        });
        assertThat(new IndexPage(reports).markdown()).containsSubsequence("jdk100.md", "More reports", "jdk25.md");
    }

    @Test
    void accuracyOnTheTrainingRowsIsNoHeadline() {
        String input = "trained on newsgroups-train.csv (1200 rows); classified the same rows";
        assertThat(Headlines.of(List.of(endToEnd(25, run("2027-01-01T00:00:00Z", input), 4))))
                .isEmpty();
    }

    @Test
    void tokenizerHeadlineHasTheCommandOfItsReport() {
        assertThat(Headlines.of(List.of(tokenizers(GENERATED))))
                .singleElement()
                .extracting(Headline::command)
                .isEqualTo("./parasift bench tokenizers.parasift tokenizers.lucene --forks 3");
    }

    @Test
    void tokenizerRunOnTextThatACloneLacksIsNoHeadline() {
        assertThat(Headlines.of(List.of(tokenizers(GENERATED + ", and news.txt, 10.0 MB"))))
                .isEmpty();
        assertThat(Headlines.of(List.of(tokenizers("news.txt, 10.0 MB")))).isEmpty();
    }

    @Test
    void busyMachineIsNamedBesideTheFigure() {
        StoredReport report = endToEnd(25, run("2027-01-01T00:00:00Z", HELD_OUT).onBusyMachine(), 4);
        assertThat(new IndexPage(List.of(report)).markdown()).contains("unreliable: the machine was busy.");
    }

    private static List<StoredReport> published() throws IOException {
        List<StoredReport> reports = new ArrayList<>();
        try (Stream<Path> files = Files.list(Reports.root().resolve("bench/reports"))) {
            for (Path json :
                    files.filter(file -> file.toString().endsWith(".json")).toList()) {
                reports.add(StoredReport.read(json));
            }
        }
        return reports;
    }

    private static StoredReport peers(String columns, List<List<Object>> rows) {
        Table table = new Table("Boilerplate in text", "", columns, rows);
        ScoreReport report = new ScoreReport("peers", "Peers", List.of(table), new TreeMap<>(), "1200 articles");
        return new StoredReport("peers", report.page(Map.of()), Optional.empty());
    }

    private static RunInfo run(String date, String input) {
        return new RunInfo("whole programs", date, "", "", 2, "", "", "", "", "", "", input, Map.of());
    }

    private static StoredReport endToEnd(int jdk, RunInfo run, double seconds) {
        List<Measurement> measurements = List.of(
                program("train", "parasift", seconds, Map.of()),
                program("train", "slow", 20, Map.of()),
                program("train", "fast", 2, Map.of()),
                program("predict", "parasift", 1, Map.of("right", "0.9")),
                program("predict", "slow", 1, Map.of("right", "0.8")),
                program("predict", "fast", 0.5, Map.of("right", "0.7")));
        Report report = new Report(run, measurements, JsonNodeFactory.instance.arrayNode());
        return new StoredReport("endtoend-newsgroups-train-jdk" + jdk, SpeedPage.of(report), Optional.of(report));
    }

    private static StoredReport tokenizers(String text) {
        RunInfo run = new RunInfo(
                "tokenizers.parasift, tokenizers.lucene",
                "2027-01-01T00:00:00Z",
                "",
                "",
                2,
                "",
                "",
                "",
                "",
                "",
                "JMH throughput, 3 forks (interleaved)",
                text + ", one paragraph per call",
                Map.of());
        List<Measurement> measurements = List.of(
                measurement("Tokenizers", "parasift", 1, Map.of()), measurement("Tokenizers", "lucene", 4, Map.of()));
        Report report = new Report(run, measurements, JsonNodeFactory.instance.arrayNode());
        return new StoredReport(
                "tokenizers.parasift-tokenizers.lucene-jdk25", SpeedPage.of(report), Optional.of(report));
    }

    private static Measurement program(String task, String name, double seconds, Map<String, String> more) {
        return measurement("EndToEnd " + task, name, seconds, more);
    }

    private static Measurement measurement(String group, String name, double seconds, Map<String, String> more) {
        double speed = 1 / seconds;
        boolean ours = name.equals("parasift");
        return new Measurement(
                group, group, name, name, ours, "MB/s", speed, speed, speed, "texts", 1200 * speed, -1, -1, more);
    }
}

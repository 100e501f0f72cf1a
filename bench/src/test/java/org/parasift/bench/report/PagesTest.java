package org.parasift.bench.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class PagesTest {
    private final Report report = Samples.report(400, 100, 50);

    @Test
    void markdownShowsTheSpeedup() {
        assertThat(SpeedPage.of(report).markdown())
                .contains("| **The parasift** | 400 | ±40.0 | 64.0 M | 1,000 | 0 | 1 | |\n")
                .contains("| The peer0 | 100 | ±10.0 | 16.0 M | 1,000 | 40.0 | 4.00× | 3.27–4.89× |\n")
                .contains("- Commit: abc1234567\n");
    }

    @Test
    void findingComparesWithTheFastestBaselineEvenIfThatWins() {
        assertThat(SpeedPage.of(report).finding())
                .endsWith("runs at 400 MB/s, 4.00× the speed of the fastest baseline (The peer0).");
        assertThat(SpeedPage.of(Samples.report(95, 50, 100)).finding())
                .endsWith("0.950× the speed of the fastest baseline (The peer1); their error bars overlap.");
    }

    @Test
    void overlappingErrorBarsGiveAWarning() {
        assertThat(SpeedPage.warnings(report)).isEmpty();
        assertThat(SpeedPage.warnings(Samples.report(95, 50, 100)))
                .containsExactly(
                        "Tokenizers: the error bars of The parasift and The peer1 overlap, so either may be faster");
    }

    @Test
    void storedFindingSaysThatTheMachineWasBusy(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("report.json");
        new Report(report.run().onBusyMachine(), report.measurements(), report.raw()).write(file);
        Report busy = Report.read(file);
        assertThat(SpeedPage.of(busy).finding()).endsWith("This result is unreliable: the machine was busy.");
        assertThat(SpeedPage.warnings(busy)).containsExactly("the results are unreliable: the machine was busy");
    }

    @Test
    void speedupReferencePrefersParasift() {
        Measurement peer = Samples.bar("peer", false, 9);
        Measurement fast = Samples.bar("parasift2", true, 8);
        Measurement plain = Samples.bar("parasift", true, 7);
        assertThat(Report.yardstick(List.of(peer, fast, plain))).isEqualTo(plain);
        assertThat(Report.yardstick(List.of(peer, fast))).isEqualTo(fast);
        assertThat(Report.yardstick(List.of(peer))).isEqualTo(peer);
    }

    @Test
    void htmlIsOnePageWellFormedAndNeedsNothingElse() throws Exception {
        String page = SpeedPage.of(report).html();
        assertThat(page.replace("href=\"data:,\"", "")).doesNotContain("<script", "src=", "href=", "url(", "@import");
        NodeList cells = parse(page).getElementsByTagName("td");
        assertThat(cells.getLength()).isEqualTo(3 * 8);
        assertThat(cells.item(0).getTextContent()).isEqualTo("The parasift");
        assertThat(cells.item(1).getTextContent()).isEqualTo("400");
        assertThat(page).contains("Some &lt;CPU&gt; &amp; Co", "<td><strong>The parasift</strong></td>");
    }

    @Test
    void furtherColumnsArePrinted() {
        Measurement process = new Measurement(
                "EndToEnd",
                "How long?",
                "parasift",
                "parasift",
                true,
                "MB/s",
                10,
                9,
                11,
                "texts",
                0,
                -1,
                -1,
                Map.of("peak RSS", "120 MB"));
        Report one = Samples.report(List.of(process));
        ReportPage page = SpeedPage.of(one);
        assertThat(page.markdown()).contains("| peak RSS |").contains("| 120 MB |");
        assertThat(page.html()).contains("<th class=\"number\">peak RSS</th>", ">120 MB</td>");
    }

    @Test
    void reportSurvivesARoundTrip(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("report.json");
        report.write(file);
        assertThat(Report.read(file)).isEqualTo(report);
    }

    @Test
    void invalidReportIsNamed(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("x.json"), "{\"run\": 3}");
        assertThatThrownBy(() -> Report.read(file))
                .isInstanceOf(BenchException.class)
                .hasMessageContaining("x.json: not a report of parasift bench");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0|0",
                "0.00004806|0.0000481",
                "0.001468|0.00147",
                "0.0341|0.034",
                "0.9997|1.00",
                "4.806|4.81",
                "48.06|48.1",
                "99.96|100",
                "4806|4,806"
            })
    void numbersHaveThreeSignificantDigits(double value, String text) {
        assertThat(Numbers.plain(value)).isEqualTo(text);
    }

    /** The page without its doctype is XML but for the tags that HTML leaves open. */
    private static Document parse(String page) throws Exception {
        String xml = page.replace("<!doctype html>", "").replaceAll("<((?:meta|link) [^>]*)>", "<$1/>");
        return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(xml)));
    }

    @Test
    void aBlankLineStartsAParagraph() {
        Table table = new Table("Scores", "One.\n\nTwo.", "F1", List.of(List.<Object>of(0.5)));
        assertThat(table.html()).contains("<p>One.</p>\n<p>Two.</p>");
        assertThat(table.markdown()).contains("One.\n\nTwo.");
    }
}

package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.cli.command.cleaning.SampleExports.EXPORT;
import static org.parasift.cli.command.cleaning.SampleExports.TALKS;
import static org.parasift.cli.command.cleaning.SampleExports.article;
import static org.parasift.cli.command.cleaning.SampleExports.linesOf;
import static org.parasift.cli.command.cleaning.SampleExports.rtf;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;

/** Tests the extra rows that {@code classify} writes for the headlines and fields of press exports. */
class ExportRowsTest {
    @TempDir
    Path root;

    @ParameterizedTest
    @ValueSource(strings = {"a.rtf", "a.html"})
    void classifyListsKeptFieldsAfterTheParagraphs(String name) throws IOException {
        Path file = export(name, article("Talks resume", TALKS, "DIPLOMACY"));
        List<String> rows = linesOf(out("classify", file, "--keep", "load date", "--keep", "talks resume"));
        int end = TALKS.length() + 1;
        assertThat(rows).hasSize(4);
        assertThat(rows.get(1)).startsWith(name + ":1,0,0," + TALKS.length() + ",");
        assertThat(rows.get(2))
                .isEqualTo(name + ":1,1,0,0,on-topic,1.000000,KEEP,Talks resume,phrase: talks resume,Talks resume");
        assertThat(rows.get(3))
                .startsWith(name + ":1,2," + end + "," + end + ",on-topic,1.000000,KEEP,")
                .contains("LOAD-DATE: March 9, 2031", "phrase: load date");
    }

    @ParameterizedTest
    @CsvSource({"text, --any-topic", "jsonl, --segments", "json, --details"})
    void classifyListsAKeptFieldWithItsRuleInOtherFormats(String format, String option) throws IOException {
        Path file = export("a.rtf", EXPORT);
        assertThat(out("classify", file, "--to", format, option)).doesNotContain("SOCCER");
        assertThat(out("classify", file, "--to", format, option, "--keep", "soccer"))
                .containsOnlyOnce("SUBJECT: SOCCER")
                .containsOnlyOnce("phrase: soccer");
    }

    @Test
    void classifyListsEachLineOfAPipedHeadlineOnce() {
        String labelled = rtf(EXPORT.replace("Talks resume", "HEADLINE: Talks resume\nTruce holds"));
        assertThat(Run.in(root, labelled, "classify", "-", "--keep", "truce holds")
                        .out())
                .containsOnlyOnce("Talks resume")
                .containsOnlyOnce("Truce holds")
                .contains("DROP,Rovers win,headline of a press export");
    }

    @Test
    void aKeptFieldThatEndsWithTheHeadlineDoesNotReplaceIt() {
        String export = article("Ukraine", TALKS, "Russia; Ukraine").replace("The Courier", "Voice of Ukraine");
        assertThat(extraRows(export, "--keep", "subject", "--keep", "voice"))
                .containsExactly("1 KEEP Voice of Ukraine", "2 KEEP Ukraine", "3 KEEP SUBJECT: Russia; Ukraine");
    }

    @Test
    void theRowsOfAHeadlineAreInOrderAndNumberedWithoutGaps() throws IOException {
        String export = article("Talks resume\nTruce holds", TALKS, "DIPLOMACY");
        assertThat(extraRows(export, "--drop", "talks resume", "--keep", "truce holds"))
                .containsExactly("1 DROP Talks resume", "2 KEEP Truce holds");
        assertThat(out("classify", export("a.rtf", export), "--drop", "truce holds"))
                .hasLineCount(3)
                .contains("a.rtf:1,1,0,0,spam,1.000000,DROP,Truce holds,");
    }

    @Test
    void onlyAParagraphWithTheSameDecisionReplacesTheRowOfAHeadline() {
        String line = "Sign up for our newsletter";
        String export = article(line, TALKS + "\n\n" + line, "DIPLOMACY");
        assertThat(extraRows(export)).containsExactly("2 KEEP " + line);
        assertThat(extraRows(export, "--keep", "newsletter")).isEmpty();
    }

    @Test
    void aModelWithoutALabelToDropGivesAHeadlineItsOwnProbability() {
        Run run = Run.in(root, rtf(EXPORT), "classify", "-", "-m", Run.topics(root))
                .succeeded();
        assertThat(run.out()).containsPattern(",0,0,[^,]+,0\\.\\d+,KEEP,Talks resume,headline of a press export\n");
    }

    /** Returns the index, decision and text of the rows with an empty range that a piped RTF export gives. */
    private List<String> extraRows(String export, String... options) {
        Object[] words = Stream.concat(Stream.of("classify", "-", "--to", "tsv"), Stream.of(options))
                .toArray();
        return Run.in(root, rtf(export), words)
                .succeeded()
                .out()
                .lines()
                .map(row -> row.split("\t", -1))
                .filter(cells -> cells[2].equals(cells[3]))
                .map(cells -> String.join(" ", cells[1], cells[6], cells[7]))
                .toList();
    }

    private Path export(String name, String text) throws IOException {
        return SampleExports.write(root, name, text);
    }

    private String out(Object... arguments) {
        return Run.in(root, "", arguments).succeeded().out();
    }
}

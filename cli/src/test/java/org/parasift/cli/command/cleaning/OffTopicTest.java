package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.cli.testing.Samples.FOOTBALL;
import static org.parasift.cli.testing.Samples.TALKS;
import static org.parasift.cli.testing.Samples.TEASER;
import static org.parasift.testing.ZstdAssumption.assumeZstdFor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.common.ExitCode;
import org.parasift.cli.testing.Samples;

/** Finding, leaving out and keeping the articles that the topic filter drops. */
class OffTopicTest {
    @TempDir
    Path root;

    @Test
    void resultsAreTheLastColumns() {
        String out =
                clean(Samples.csv() + "d,news\r\n", "--to", "csv", "--results").out();
        assertThat(out)
                .startsWith(
                        "id,topic,text,parasift_outcome,parasift_topic,parasift_topic_probability,parasift_removed,parasift_language\r\n")
                .containsPattern(
                        "\",usual,on-topic,(0\\.[5-9]\\d{5}|1\\.000000),1,en\r\nb,news,,emptied,off-topic,0\\.[0-4]\\d{5},4,en\r\nc,")
                .endsWith("d,news,,error,,,,\r\n");
    }

    @Test
    void resultsOfAnEarlierRunAreReplaced() {
        String once = clean(Samples.csv(), "--to", "csv", "--results").out();
        String twice = clean(once, "--to", "csv", "--results").out();
        assertThat(twice.lines().findFirst()).isEqualTo(once.lines().findFirst());
        assertThat(twice).endsWith(",0,en\r\n");
    }

    @Test
    void earlierResultsWithoutALanguageGainItsColumn() {
        String header = "text,parasift_outcome,parasift_topic,parasift_topic_probability,parasift_removed";
        String table = header + "\n\"" + TALKS + "\",emptied,review,0.5,9\n";
        assertThat(clean(table, "--to", "csv", "--results").out())
                .startsWith(header + ",parasift_language\n")
                .contains(",usual,on-topic,")
                .endsWith(",en\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "out.csv --results",
                "out.tsv.gz --results --skip-off-topic",
                "out.json",
                "out.json.zst --skip-off-topic",
                "out.jsonl --skip-off-topic"
            })
    void restoreRebuildsTheInput(String arguments) {
        assumeZstdFor(arguments);
        String interleaved = "article,paragraph,text\n" + paragraph("b", FOOTBALL, 0) + paragraph("a", TALKS, 0)
                + paragraph("b", FOOTBALL, 1) + paragraph("a", TALKS, 1);
        Path out = root.resolve(arguments.split(" ", -1)[0]);
        Path log = root.resolve("log.jsonl.gz");
        for (String input : List.of(Samples.csv(), Samples.jsonl(), Samples.line("b", FOOTBALL), interleaved)) {
            List<Object> words = new ArrayList<>(List.of("-o", out, "--removed", log));
            words.addAll(List.of(arguments.split(" ", -1)).subList(1, arguments.split(" ", -1).length));
            assertThat(clean(input, words.toArray()).code()).isZero();
            assertThat(Run.in(root, "", "restore", out, "--removed", log).out()).isEqualTo(input);
        }
    }

    private static String paragraph(String id, String story, int index) {
        return id + "," + index + ",\"" + story.lines().toList().get(index) + "\"\n";
    }

    @Test
    void theLogNeedsNoCopyOfARowWithResults() throws IOException {
        clean(Samples.csv(), "--to", "csv", "--results", "--removed", root.resolve("log"));
        assertThat(Files.readAllLines(root.resolve("log")).get(2))
                .contains("\"edits\": [")
                .doesNotContain("source", "Russia");
    }

    @Test
    void skippedArticlesGoToTheRejectsUnchanged() {
        Path rejects = root.resolve("rejects");
        Run run = clean(Samples.csv(), "--to", "csv", "--skip-off-topic", "--rejects", rejects);
        assertThat(run.out())
                .isEqualTo("id,topic,text\r\na,news,\"" + TALKS + "\n\"\r\nc,news,\"" + TALKS + "\n\"\r\n");
        assertThat(run.err())
                .containsPattern(
                        "1 article off-topic.*: 1 left out; to keep them, use --keep-ids, --keep-articles-with");
        assertThat(rejects).content().isEqualTo("id,topic,text\r\n" + Samples.row("b", FOOTBALL));
        run = clean(Samples.jsonl(), "--to", "csv", "--rejects", rejects);
        assertThat(run.out()).isEqualTo(clean(Samples.jsonl(), "--to", "csv").out());
        assertThat(rejects).content().isEqualTo(Samples.line("b", FOOTBALL));
    }

    @Test
    void aFolderOfRejectsHasCopiesOfTheFiles() throws IOException {
        Path in = Files.createDirectories(root.resolve("in/site"));
        Files.writeString(in.resolve("a.txt"), TALKS);
        Files.writeString(in.resolve("b.txt"), "\uFEFF" + FOOTBALL);
        Files.writeString(
                in.resolve("c.html"),
                "<html><body><article><p>" + FOOTBALL.replace("\n", "<p>") + "</article></body></html>");
        Path out = root.resolve("out");
        Path log = root.resolve("log");
        Run run = Run.in(
                root,
                "",
                "clean",
                root.resolve("in"),
                "--out-dir",
                out,
                "--skip-off-topic",
                "--rejects",
                root + "/rejects/",
                "--removed",
                log);
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(out.resolve("site").toFile().list()).containsExactly("a.txt");
        assertThat(root.resolve("rejects/site").toFile().list()).containsExactlyInAnyOrder("b.txt", "c.html");
        assertThat(root.resolve("rejects/site/b.txt")).hasSameBinaryContentAs(in.resolve("b.txt"));
        assertThat(root.resolve("rejects/site/c.html")).hasSameBinaryContentAs(in.resolve("c.html"));
        Run.in(root, "", "restore", out, "--removed", log, "--out-dir", root.resolve("again"));
        assertThat(root.resolve("again/site/b.txt")).hasSameBinaryContentAs(in.resolve("b.txt"));
    }

    @Test
    void noInputIsLost() throws IOException {
        Path in = Files.writeString(root.resolve("in.csv"), Samples.csv());
        Path out = root.resolve("out.csv");
        for (List<Object> words : List.of(
                List.<Object>of("clean", in, "-o", out, "--rejects", in),
                List.<Object>of("clean", in, "-o", out, "--rejects", out))) {
            Run run = Run.in(root, "", words.toArray());
            assertThat(run.code()).isEqualTo(ExitCode.WRONG_USAGE);
            assertThat(run.err()).contains("would overwrite");
        }
        assertThat(in).content().isEqualTo(Samples.csv());
        assertThat(Run.in(root, "", "clean", in, "-o", in, "--skip-off-topic", "--rejects", out)
                        .code())
                .isZero();
        assertThat(out).content().contains(FOOTBALL + "\n" + TEASER);
    }

    @Test
    void listedArticlesAreCleanedAsWithAnyTopic() throws IOException {
        Path ids = Files.writeString(root.resolve("ids.txt"), "\uFEFFb \r\n\r\nzz\r\n");
        Run run =
                clean(Samples.csv() + Samples.row("d", FOOTBALL), "--to", "csv", "--keep-ids", ids, "--skip-off-topic");
        assertThat(run.out())
                .isEqualTo(clean(Samples.csv(), "--to", "csv", "--any-topic").out())
                .contains(FOOTBALL)
                .doesNotContain(TEASER);
        assertThat(run.err())
                .contains("--keep-ids: 1 id matched no record: 'zz'")
                .containsPattern("2 articles off-topic \\(not about geopolitics\\): 1 left out, 1 kept;");
        assertThat(run.code()).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        b        | "b"
        b        | 'b'
        Cup, "b" | "Cup, ""b""\"
        Cup, "b" | "Cup, \\"b\\""
        "b"      | "b"
        """)
    void listedIdsMayBeQuoted(String id, String line) throws IOException {
        Path ids = Files.writeString(root.resolve("ids.txt"), line + "\r\n");
        Run run = clean(Samples.line(id.replace("\"", "\\\""), FOOTBALL), "--to=text", "--keep-ids", ids);
        assertThat(run.out()).isEqualTo(FOOTBALL + "\n");
        assertThat(run.err()).doesNotContain("matched no record");
    }

    @Test
    void aTableWithoutIdsIsRescuedByTheIdsThatCleanGivesIt() throws IOException {
        Path in = Files.writeString(root.resolve("news.csv"), "text\n\"" + TALKS + "\"\n\"" + FOOTBALL + "\"\n");
        String id = Run.in(root, "", "clean", in, "--to", "jsonl")
                .lines()[1]
                .replaceFirst(".*\"id\": \"([^\"]*)\".*", "$1");
        Path ids = Files.writeString(root.resolve("ids.txt"), id);
        assertThat(Run.in(root, "", "clean", in, "--to=text", "--keep-ids", ids).out())
                .isEqualTo(TALKS + "\n" + FOOTBALL + "\n");
    }

    @Test
    void aPhraseInTheTextOrTitleRescuesTheArticle() {
        String table = "id,title,text\n" + Samples.row("b", FOOTBALL);
        assertThat(clean(table, "--to=text", "--keep-articles-with", "CUP FINAL")
                        .out())
                .isEqualTo(FOOTBALL + "\n");
        assertThat(clean(table, "--to=text", "--keep-articles-with", "news").out())
                .isEqualTo(FOOTBALL + "\n");
        assertThat(clean(table, "--to=text", "--keep-articles-with", "goal")
                        .succeeded()
                        .out())
                .isEmpty();
        assertThat(clean(table, "--keep-articles-with", "!").code()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(Run.in(root, table, "classify", "-", "--to", "labels", "--keep-articles-with", "coach")
                        .out())
                .isEqualTo("on-topic\non-topic\non-topic\nspam\n");
    }

    @ParameterizedTest
    @CsvSource({
        "clean - --topic-threshold 7, option '--topic-threshold'",
        "clean - --topic-threshold 7, option '--topic-threshold'",
        "clean - --topic-threshold, option '--topic-threshold'",
        "clean - --topic-threshold --strict, option '--topic-threshold'",
        "clean - --topic-threshold 0.1 --topic-threshold 0.2, option '--topic-threshold'",
        "clean - --any-topic --any-topic, option '--any-topic'",
        "train - --from-scratch --any-topic, --any-topic applies",
        "train - --from-scratch --topic-threshold 0.1, --topic-threshold applies"
    })
    void errorsUseTheDocumentedSpelling(String arguments, String message) {
        Run run = Run.in(root, "", (Object[]) arguments.split(" ", -1));
        assertThat(run.code()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(run.err()).contains(message).doesNotContain("subject");
    }

    @Test
    void theCountIncludesEveryArticleThatTheOutputMarks() {
        String input = Samples.jsonl() + Samples.line("d", FOOTBALL + "\nThe match was shown on television.");
        Run run = clean(input, "--to", "jsonl", "--keep", "television");
        assertThat(run.lines())
                .filteredOn(line -> line.contains("\"topic\": \"off-topic\""))
                .hasSize(2);
        assertThat(run.err()).contains("2 articles off-topic (not about geopolitics): 1 emptied, 1 kept");
    }

    @Test
    void theTopicOfADisabledFilterIsNotNamed() {
        Run run = clean(FOOTBALL, "--any-topic", "--skip-off-topic", "--drop", "the");
        assertThat(run.err()).contains("1 article off-topic: 1 left out").doesNotContain("geopolitics");
    }

    private Run clean(String input, Object... options) {
        List<Object> words = new ArrayList<>(List.of("clean", "-"));
        words.addAll(List.of(options));
        return Run.in(root, input, words.toArray());
    }
}

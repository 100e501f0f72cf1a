package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Samples;
import org.parasift.cli.testing.SiteSamples;
import org.parasift.io.internal.record.JsonObject;

/** Boilerplate inside a line, in every command that cleans or measures cleaning. */
class SegmentsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String STORY = Samples.FLAT_STORY;
    private static final String PROMPT = Samples.PROMPT;
    private static final String FLAT = STORY + " " + PROMPT;

    @TempDir
    Path root;

    private Run run(Object... args) {
        Run run = Run.in(root, "", args);
        assertThat(run.code()).as(run.err()).isZero();
        return run;
    }

    private Path write(String name, String content) throws IOException {
        return Files.writeString(root.resolve(name), content);
    }

    private static JsonNode result(Run run) throws IOException {
        return JSON.readTree(run.out()).get("parasift");
    }

    @Test
    void cleanRemovesAndCountsASegmentUnlessOnlyWholeLinesAreWanted() throws IOException {
        Path in = write("a.txt", FLAT + "\n" + Samples.TEASER + "\n");

        Run run = run("clean", in);
        assertThat(run.out()).isEqualTo(STORY + "\n");
        assertThat(run.err()).contains("segments  removed 1 inside lines");
        assertThat(result(run("clean", in, "--to=jsonl")).get("removed").asInt())
                .isEqualTo(2);
        assertThat(run("clean", in, "--to=csv", "--results").out()).endsWith(",2,en\n");

        Run whole = run("clean", in, "--whole-lines");
        assertThat(whole.out()).isEqualTo(FLAT + "\n");
        assertThat(whole.err()).doesNotContain("segments");
    }

    @Test
    void theLogHasEverySegmentOfALine() throws IOException {
        String text = "😀 " + FLAT + " " + Samples.COPYRIGHT;
        Path log = root.resolve("removed.jsonl");
        run("clean", write("a.txt", text), "--removed", log);

        assertThat(JSON.readTree(log.toFile()).get("spans"))
                .hasSizeGreaterThan(1)
                .allSatisfy(span -> {
                    assertThat(span.get("index").asInt()).isZero();
                    assertThat(span.get("reason").asText()).isNotBlank();
                    assertThat(text.substring(
                                    span.get("start").asInt(), span.get("end").asInt()))
                            .isEqualTo(span.get("text").asText());
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "csv", "tsv", "jsonl", "json"})
    void restoreGivesTheSameBytes(String format) throws IOException {
        String text = STORY.replace("frontier", "frontier 😀") + " " + PROMPT + " " + Samples.COPYRIGHT;
        String lines = text + "\r\n" + Samples.TEASER + "\r\n";
        String literal = STORY.replace(". ", ".\\n") + "\\n" + PROMPT;
        Path textFile = write("a.txt", "\uFEFF" + lines);
        List<Path> records = List.of(
                write("a.csv", "id,text\r\n1,\"" + lines + "\"\r\n2,\"" + literal + "\"\r\n"),
                write("a.jsonl", "{\"id\": \"1\", \"text\": " + JsonObject.quote(lines) + "}\r\n"),
                write(
                        "rows.csv",
                        "article,paragraph,text\r\na,0,\" " + text + " \"\r\na,1,\r\nb,0,\"" + text + "\"\r\n"));
        Path cleaned = root.resolve("cleaned");
        Path log = root.resolve("removed.jsonl");
        Path again = root.resolve("again");

        for (Path in : Stream.concat(Stream.of(textFile), records.stream().filter(any -> !format.equals("text")))
                .toList()) {
            run("clean", in, "--to", format, "-o", cleaned, "--removed", log);
            run("restore", cleaned, "--removed", log, "-o", again);

            assertThat(cleaned)
                    .as("%s", in)
                    .content()
                    .contains("was not invited.")
                    .doesNotContain(PROMPT);
            assertThat(again).as("%s", in).hasSameBinaryContentAs(in);
        }
    }

    @Test
    void aParagraphRowLosesOnlyItsSegment() throws IOException {
        String rows = "article,paragraph,text\na,0,\" %s \"\na,1,%s\n";
        Path in = write("rows.csv", rows.formatted(FLAT, Samples.TEASER));

        assertThat(run("clean", in, "--to=csv").out()).isEqualTo(rows.formatted(STORY, ""));
    }

    @Test
    void classifyListsSegmentsOnlyOnRequest() throws IOException {
        Path in = write("a.txt", FLAT + "\n" + Samples.TEASER);

        String lines = run("classify", in).out();
        assertThat(lines).isEqualTo(run("classify", in, "--whole-lines").out()).hasLineCount(3);
        assertThat(run("classify", in, "--segments").out())
                .startsWith("article,index,segment,start,end,label,probability,decision,text,reason\na,0,0,0,")
                .containsPattern(
                        "\na,0,[1-9]," + (STORY.length() + 1) + "," + FLAT.length() + ",spam,[0-9.]+,DROP," + PROMPT)
                .contains("\na,1,0," + (FLAT.length() + 1) + ",");
        assertThat(run("classify", in, "--segments", "--to=text").out()).contains("  1.0  DROP");
        assertThat(run("classify", in, "--segments", "--whole-lines").out()).hasLineCount(3);
    }

    @Test
    void detailsGiveARemovalReasonToTheSegmentAndNotToItsLine() throws IOException {
        Path in = write("a.txt", FLAT + " " + Samples.COPYRIGHT);

        JsonNode lines = result(run("classify", in, "--to=jsonl", "--details")).get("paragraphs");
        assertThat(lines.findValuesAsText("reason"))
                .singleElement()
                .isIn("unlikely to be boilerplate", "may be boilerplate");

        JsonNode spans = result(run("classify", in, "--to=jsonl", "--details", "--segments"))
                .get("segments");
        Path log = root.resolve("removed.jsonl");
        run("clean", in, "--removed", log);
        assertThat(spans)
                .filteredOn(segment -> segment.get("decision").asText().equals("DROP"))
                .extracting(segment -> segment.get("reason").asText())
                .isNotEmpty()
                .isEqualTo(JSON.readTree(log.toFile()).findValuesAsText("reason"));
    }

    @Test
    void phrasesActOnSegments() throws IOException {
        Path in = write("a.txt", FLAT);
        String sentence = " Russia, which once led the mediation, was not invited.";

        assertThat(run("clean", in, "--keep=newsletter").out()).isEqualTo(FLAT);
        assertThat(run("clean", in, "--keep=Armenia").out()).isEqualTo(STORY);
        assertThat(run("clean", in, "--drop=mediation").out()).isEqualTo(STORY.replace(sentence, ""));
        assertThat(run("clean", in, "--drop=mediation", "--whole-lines").out()).isEmpty();
        assertThat(run("classify", in, "--segments", "--drop=mediation", "--keep=newsletter")
                        .out()
                        .lines())
                .filteredOn(line -> line.contains("phrase: "))
                .satisfiesExactly(
                        line -> assertThat(line).contains(",DROP,").endsWith("invited.\",phrase: mediation"),
                        line -> assertThat(line).contains(",KEEP,").endsWith("inbox.,phrase: newsletter"));
    }

    @Test
    void explainShowsTheSegmentsOfADividedLine() throws IOException {
        Path in = write("a.txt", FLAT);

        assertThat(run("explain", in).out())
                .containsPattern("a, paragraph 0, segment [1-9] \\(offsets " + (STORY.length() + 1) + " to "
                        + FLAT.length() + "\\): " + PROMPT + "\nspam, probability [0-9.]+; decision DROP: \\w");
        assertThat(run("explain", in, "--whole-lines").out()).doesNotContain(", segment ");
    }

    @Test
    void theReportStrikesASegmentThroughInsideItsLine() throws IOException {
        Path report = root.resolve("report.html");
        run("clean", write("a.txt", FLAT), "--report", report);

        assertThat(report)
                .content()
                .contains("Removed 0 of 1 paragraph and 1 segment inside the others")
                .containsPattern(
                        "<p>Armenia and [^<]+<span class=\"drop\"><del>" + PROMPT + "</del> <small>[^<]+, offsets "
                                + STORY.length() + " to " + FLAT.length() + "</small></span></p>");
    }

    @Test
    void aRunIsNotResumedWithOtherSegmentOptions() {
        String input = ("{\"text\": " + JsonObject.quote(FLAT) + "}\n").repeat(20);
        for (List<String> change : List.of(List.of("clean", "--whole-lines"), List.of("classify", "--segments"))) {
            String command = change.get(0);
            Path out = root.resolve(command + ".jsonl");
            Run.interrupted(root, input, input.length() / 2, command, "-", "--from=jsonl", "-o", out);

            Run refused = Run.in(root, input, command, "-", "--from=jsonl", "-o", out, "--resume", change.get(1));
            assertThat(refused.code()).as(refused.err()).isNotZero();
            Run resumed = Run.in(root, input, command, "-", "--from=jsonl", "-o", out, "--resume");
            assertThat(resumed.code()).as(resumed.err()).isZero();
        }
    }

    @Test
    void aRecurringFooterIsRemovedFromOneLineArticles() throws IOException {
        Path in = write(
                "site.jsonl",
                IntStream.range(0, 30)
                        .mapToObj(i -> SiteSamples.record(i, "").replace("\\n", " "))
                        .collect(Collectors.joining()));
        Path model = root.resolve("adapted.psm");
        Path report = root.resolve("report.html");
        assertThat(SiteSamples.footers(run("clean", in, "--any-topic").out())).isEqualTo(30);

        Run learning = run("clean", in, "--any-topic", "--learn-templates", "--report", report);
        assertThat(learning.out())
                .doesNotContain(SiteSamples.FOOTER)
                .contains(SiteSamples.story(7).replace('\n', ' '));
        assertThat(learning.err()).contains("templates removed 0 lines and 30 segments");
        assertThat(report).content().contains("matches a site template");

        run("adapt", "--unlabelled", in, "-o", model);
        assertThat(run("clean", in, "--any-topic", "-m", model).out()).isEqualTo(learning.out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--any-topic", "--whole-lines"})
    void evaluateCountsTheCharactersThatCleanRemoves(String option) throws IOException {
        List<String> labels = List.of("on-topic", "spam", "on-topic", "spam");
        List<String> texts = List.of(FLAT, Samples.TEASER, Samples.TALKS.replace('\n', ' '), SiteSamples.FOOTER);
        Path data = write(
                "labelled.csv",
                IntStream.range(0, 4)
                        .mapToObj(i -> "a" + i / 2 + "," + i % 2 + "," + labels.get(i) + ",\"" + texts.get(i) + "\"\n")
                        .collect(Collectors.joining("", "article,paragraph,label,text\n", "")));

        JsonNode figures =
                JSON.readTree(run("evaluate", data, "--json=-", option).out()).get("characters");
        List<String> cleaned = run("clean", data, "--to=tsv", option)
                .out()
                .lines()
                .skip(1)
                .map(row -> row.split("\t", -1)[3])
                .toList();

        for (int first = 0; first < 2; first++) {
            int total = texts.get(first).length() + texts.get(first + 2).length();
            int removed =
                    total - cleaned.get(first).length() - cleaned.get(first + 2).length();
            JsonNode counts = figures.get(labels.get(first));
            assertThat(counts.get("total").asInt()).isEqualTo(total);
            assertThat(counts.get("removed").asInt()).isEqualTo(removed);
            assertThat(counts.get("fraction").asDouble()).isCloseTo((double) removed / total, within(1e-6));
        }
        assertThat(figures.at("/on-topic/segments").asInt()).isEqualTo(option.equals("--whole-lines") ? 0 : 1);
        assertThat(figures.at("/spam/segments").asInt()).isZero();
        assertThat(figures.at("/spam/removed").asInt()).isPositive();
    }
}

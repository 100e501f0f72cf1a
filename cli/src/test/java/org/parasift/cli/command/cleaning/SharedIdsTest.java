package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.cli.testing.Samples.FOOTBALL;
import static org.parasift.cli.testing.Samples.TALKS;
import static org.parasift.cli.testing.Samples.line;
import static org.parasift.cli.testing.Samples.row;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ArticleCleaner;
import org.parasift.cli.Run;
import org.parasift.io.internal.json.JsonSyntax;
import org.parasift.text.ParagraphSplitter;

/** Records with the same value in their id column get ids that differ, and keep that value. */
class SharedIdsTest {
    private static final String HEADER = "id,title,text\n";

    @TempDir
    Path root;

    private Path june;
    private Path july;

    @BeforeEach
    void writeTables() throws IOException {
        june = write("june.csv", HEADER + row("1", TALKS) + row("2", TALKS));
        july = write("july.csv", HEADER + row("3", TALKS) + row("1", TALKS));
    }

    @Test
    void theLogAndTheReportNameEachRecordAndTheColumnStays() throws IOException {
        Path log = root.resolve("log.jsonl");
        Path report = root.resolve("report.html");
        Run run = clean(june, july, "--to=csv", "--removed", log, "--report", report, "--topic-threshold=1");
        assertThat(values(Files.readString(log), "/id")).containsExactly("1#june:1", "2", "3", "1#july:2");
        assertThat(report).content().contains("1#june:1", "1#july:2");
        assertThat(run.out()).doesNotContain("#");
    }

    @Test
    void aRunThatSelectsNothingByIdKeepsTheUsersIds() {
        Run run = Run.in(root, "id,text\n17,Talks resume\n17,Talks fail\n", "classify", "-", "--from", "csv");
        assertThat(run.out()).contains("Talks fail").doesNotContain("17#");
    }

    @Test
    void aQualifiedIdDropsOnlyItsRecord() throws IOException {
        assertThat(topics(clean(june, july, "--to=jsonl", "--drop-ids", write("ids", "1#june:1"))))
                .containsExactly("off-topic", "on-topic", "on-topic", "on-topic");
        assertThat(topics(clean(july, june, "--to=jsonl", "--drop-ids", write("ids", "1#july:2\n2"))))
                .containsExactly("on-topic", "off-topic", "on-topic", "off-topic");
    }

    @Test
    void aSharedIdDropsNothing() throws IOException {
        Run run = clean(june, july, "--to=jsonl", "--drop-ids", write("ids", "1"));
        assertThat(topics(run)).containsOnly("on-topic");
        assertThat(values(run.out(), "/id")).containsExactly("1", "2", "3", "1");
        assertThat(run.err())
                .contains("several records have the id '1', so it dropped none", "'1#june:1', '1#july:2'")
                .doesNotContain("matched no record");
    }

    @Test
    void aSharedIdKeepsAllAndAQualifiedIdOne() throws IOException {
        Path twice = write("twice.jsonl", line("a", FOOTBALL) + line("a", FOOTBALL));
        assertThat(values(clean(twice, "--keep-ids", write("ids", "a")).out(), "/text"))
                .hasSize(2)
                .allMatch(text -> text.contains("goalkeeper"));
        assertThat(values(clean(twice, "--keep-ids", write("ids", "a#twice:2")).out(), "/text"))
                .map(text -> text.contains("goalkeeper"))
                .containsExactly(false, true);
    }

    @Test
    void theLibraryKeepsEveryArticleThatAQualifiedIdMayName() {
        ArticleCleaner cleaner = ArticleCleaner.builtIn().keepIds(List.of("a#twice:2", "7#rows:41"));
        assertThat(List.of("a", "7#row41", "b", "a#twice:3"))
                .filteredOn(id ->
                        !cleaner.clean(ParagraphSplitter.split(id, FOOTBALL)).isDroppedAsOffTopic())
                .containsExactly("a", "7#row41");
    }

    @Test
    void theFirstRecordFromAPipeKeepsItsId() throws IOException {
        Run run = Run.in(root, line("a", TALKS).repeat(2), "clean", "-", "--drop-ids", write("ids", "a#-:2"));
        assertThat(values(run.out(), "/parasift/id")).containsExactly("a", "a#-:2");
        assertThat(topics(run)).containsExactly("on-topic", "off-topic");
    }

    @Test
    void aSharedIdThatDropsTheFirstRecordFromAPipeIsReportedEvenIfTheRunFails() throws IOException {
        String input = line("a", TALKS).repeat(3) + "{broken\n";
        Run run = Run.in(root, input, "clean", "-", "--strict", "--drop-ids", write("ids", "a"));
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).containsOnlyOnce("the id 'a', so it dropped only the first, and not 'a#-:2'");
    }

    @Test
    void anIdThatIsAlsoTheNameOfAFileIsQualified() throws IOException {
        Run run = clean(june, write("2.txt", TALKS), "--to=jsonl", "--drop-ids", write("ids", "2#june:2"));
        assertThat(values(run.out(), "/parasift/id")).containsExactly("1", "2#june:2", "2");
        assertThat(clean(june, root.resolve("2.txt"), "--to=jsonl", "--drop-ids", write("ids", "2"))
                        .err())
                .contains("the id '2', so it dropped only the file of that name, and not '2#june:2'");
    }

    @Test
    void objectsWithoutIdsAreCountedOnAcrossLinesAndArrays() throws IOException {
        String text = "{\"text\": \"The talks go on.\"}";
        Path mixed = write("m.jsonl", "%1$s%1$s\n%1$s\n[%1$s, %1$s]\n%1$s\n".formatted(text));
        assertThat(values(clean(mixed, "--to=jsonl").out(), "/parasift/id"))
                .containsExactly("m:1", "m:2", "m:3", "m:4", "m:5", "m:6");
    }

    @Test
    void articlesOfParagraphRowsAreQualified() throws IOException {
        String rows = "article,paragraph,url,text\na,0,u,Talks\na,1,u,They met.\na,0,v,Truce\na,1,v,It holds.\n";
        Run run = clean(write("rows.csv", rows), "--to=jsonl", "--drop-ids", write("ids", "a"));
        assertThat(values(run.out(), "/parasift/id")).containsExactly("a#rows:1", "a#rows:3");
    }

    @Test
    void feedsAndCrawlsKeepTheirIdsAndAddresses() throws IOException {
        String item = "<item><guid>https://example.org/a</guid><description>" + TALKS + "</description></item>";
        Path feed = write("feed.rss", "<rss><channel>" + item + item + "</channel></rss>");
        String capture = "WARC/1.0\r\nWARC-Type: conversion\r\nWARC-Target-URI: https://example.org/a\r\n"
                + "Content-Length: " + TALKS.getBytes(StandardCharsets.UTF_8).length + "\r\n\r\n" + TALKS + "\r\n\r\n";
        Run run = clean(feed, write("crawl.wet", capture.repeat(2)), "--to=jsonl", "--removed", root.resolve("log"));
        assertThat(values(run.out(), "/id")).containsOnly("https://example.org/a");
        assertThat(values(run.out(), "/parasift/id"))
                .map(id -> id.replace("https://example.org/a", ""))
                .containsExactly("#feed:1", "#feed:2", "#crawl:1", "#crawl:2");
    }

    @Test
    void eachRecordGetsAFileAndAFurtherInputLeavesNoStaleOne() throws IOException {
        Path out = root.resolve("out");
        Path log = root.resolve("log.jsonl");
        clean(june, "--out-dir", out);
        clean(june, july, "--out-dir", out, "--removed", log);
        assertThat(names(out)).containsExactly("1.json", "1_july_2.json", "2.json", "3.json");
        assertThat(values(Files.readString(out.resolve("1_july_2.json")), "/id"))
                .containsExactly("1");
        Run.in(root, "", "restore", out, "--removed", log, "--out-dir", root.resolve("back"))
                .succeeded();
        assertThat(names(root.resolve("back"))).hasSize(4);
    }

    @Test
    void recordsInDifferentSubfoldersKeepTheirFileNames() throws IOException {
        write("in/a/june.jsonl", line("1", TALKS) + line("2", TALKS));
        write("in/b/july.jsonl", line("1", TALKS) + line("2", TALKS));
        clean(root.resolve("in"), "--out-dir", root.resolve("out"));
        assertThat(names(root.resolve("out/a"))).containsExactly("1.json", "2.json");
        assertThat(names(root.resolve("out/b"))).containsExactly("1.json", "2.json");
    }

    @Test
    void aSecondRunInPlaceDoesNotTakeItsResultsForOtherRecords() throws IOException {
        Path folder = write("in/all.jsonl", line("x", TALKS) + line("y", TALKS) + line("x", TALKS))
                .resolveSibling(".")
                .normalize();
        clean(folder, "--out-dir", folder);
        clean(folder, "--out-dir", folder);
        assertThat(names(folder)).containsExactly("all.jsonl", "x.json", "x_all_3.json", "y.json");
    }

    private Path write(String name, String content) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content);
    }

    private Run clean(Object... arguments) {
        return Run.in(
                        root,
                        "",
                        Stream.concat(Stream.of("clean"), Stream.of(arguments)).toArray())
                .succeeded();
    }

    private static List<String> topics(Run run) {
        return values(run.out(), "/parasift/topic");
    }

    private static List<String> values(String lines, String pointer) {
        return lines.lines()
                .map(line -> JsonSyntax.tree(line).at(pointer))
                .filter(value -> !value.isMissingNode())
                .map(value -> value.asText())
                .toList();
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> !name.startsWith("."))
                    .sorted()
                    .toList();
        }
    }
}

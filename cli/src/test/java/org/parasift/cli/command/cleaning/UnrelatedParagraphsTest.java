package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.Run;
import org.parasift.io.internal.job.ModelFingerprint;

/** The commands on an article with a plain advertisement and plain gossip. */
class UnrelatedParagraphsTest {
    private static final Path ARTICLE = Run.PROJECT.resolve("docs/examples/unrelated.txt");

    @TempDir
    Path folder;

    private String run(Object... arguments) {
        return Run.in(folder, "", arguments).succeeded().out();
    }

    @Test
    void theLogTheReportAndTheExplanationNameTheReasons() throws IOException {
        Path log = folder.resolve("removed.jsonl");
        Path report = folder.resolve("report.html");
        assertThat(run("clean", ARTICLE, "--removed", log, "--report", report))
                .hasLineCount(4)
                .doesNotContain("Casino", "actress");
        assertThat(List.of(Files.readString(log), Files.readString(report), run("explain", ARTICLE)))
                .allSatisfy(text -> assertThat(text).contains("advertisement", "unrelated to the topic"));
        assertThat(run("explain", ARTICLE, "-p", 4)).contains("[word:actress]");
    }

    @Test
    void oneOptionSwitchesThePassOff() {
        assertThat(run("clean", ARTICLE, "--keep-unrelated")).contains("actress");
        assertThat(run("clean", ARTICLE)).doesNotContain("actress");
    }

    @Test
    void aResumedRunNoticesTheOption() {
        Model model = ParagraphClassifier.builtIn().model();
        assertThat(ModelFingerprint.of(model.keepUnrelated())).isNotEqualTo(ModelFingerprint.of(model));
    }

    @ParameterizedTest
    @ValueSource(strings = {"p", "blockquote"})
    void aWebPageLosesGossipUnlessItIsQuoted(String tag) throws IOException {
        String body = Files.readAllLines(ARTICLE).stream()
                .map(line -> "<%s class=text>%s</%1$s>".formatted(line.contains("actress") ? tag : "p", line))
                .collect(Collectors.joining());
        Path page = Files.writeString(
                folder.resolve("page.html"),
                "<html><body><nav><a href=/>Home</a></nav><article class=story>" + body + "</article></body></html>");
        String cleaned = run("clean", page);
        assertThat(cleaned).contains("Brussels", "by June", "not invited").doesNotContain("Casino");
        assertThat(cleaned.contains("actress")).isEqualTo(tag.equals("blockquote"));
    }

    @Test
    void singleParagraphsAreSorted() {
        assertThat(run("classify", ARTICLE, "--from", "lines", "--to", "labels").lines())
                .containsExactly("on-topic", "on-topic", "spam", "on-topic", "spam", "on-topic");
        assertThat(run("clean", ARTICLE, "--from", "lines", "--any-topic")).contains("actress");
    }
}

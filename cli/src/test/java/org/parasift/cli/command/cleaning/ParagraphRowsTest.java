package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;

/** JSON objects that are paragraphs are cleaned as articles, and written as the same objects. */
class ParagraphRowsTest {
    private static final String PROMPT = "Sign up for our newsletter";

    /** Two interleaved articles. */
    private static final String ROWS = """
            {"article":"a1", "paragraph":0, "n":1.50, "data":{"text":"Ceasefire talks resume in Geneva"}}
            {"article":"a2", "paragraph":0, "n":2, "data":{"text":"Kenya and Somalia reopen their border"}}
            {"article":"a1", "paragraph":1, "n":3, "data":{"text":"Negotiators from both governments met on Monday to discuss a ceasefire."}}
            {"article":"a1", "paragraph":2, "n":4, "data":{"text":"Sign up for our newsletter"}}
            {"article":"a2", "paragraph":1, "n":5, "data":{"text":"The two presidents said that troops would leave the crossing."}}
            """;

    @TempDir
    Path root;

    @Test
    void eachObjectKeepsItsPlaceAndItsOtherMembers() {
        Run run = Run.in(root, ROWS, "clean", "-", "--any-topic").succeeded();
        assertThat(run.out().replaceAll(", \"parasift\".*", "}")).isEqualTo(ROWS.replace(PROMPT, ""));
        assertThat(run.out().lines().toList().get(4)).contains("\"id\": \"a2\", \"status\": \"ok\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"out.jsonl", "out.json", "out.csv"})
    void theInputCanBeRestored(String name) throws IOException {
        for (String input : List.of(ROWS, ROWS + "{\"article\": \"a2\", broken}\n\n")) {
            Path in = Files.writeString(root.resolve("in.jsonl"), input);
            Path out = root.resolve(name);
            Path log = root.resolve(input.length() + ".log");
            Run.in(root, "", "clean", in, "-o", out, "--removed", log, "--lenient")
                    .succeeded();
            assertThat(Run.in(root, "", "restore", out, "--removed", log)
                            .succeeded()
                            .out())
                    .isEqualTo(input);
        }
    }

    @Test
    void anObjectWithAnIdNamesTheArticle() {
        String rows = ROWS.replaceAll("(\"a[12]\")", "{\"id\":$1}");
        Run run = Run.in(root, rows, "clean", "-", "--any-topic").succeeded();
        assertThat(run.out().lines().toList().get(4)).contains("\"id\": \"a2\", \"status\": \"ok\"");
    }

    @Test
    void tokensNeedNoDecisionOnAmbiguousRows() {
        String rows = "url,text\nu1,Well said\nu1,Not at all\nu1,Thanks for this\n";
        assertThat(Run.in(root, rows, "clean", "-", "--from", "csv").code()).isEqualTo(1);
        assertThat(Run.in(root, rows, "tokenize", "-", "--from", "csv")
                        .succeeded()
                        .out())
                .isEqualTo("well said\nnot at all\nthanks for this\n");
    }

    @Test
    void aFileCanBeCleanedInPlace() throws IOException {
        Path in = Files.writeString(root.resolve("in.jsonl"), ROWS);
        Path log = root.resolve("removed.jsonl");
        Run.in(root, "", "clean", in, "-o", in, "--removed", log).succeeded();
        assertThat(Files.readString(in)).hasLineCount(5).doesNotContain(PROMPT);
        assertThat(Run.in(root, "", "restore", in, "--removed", log).succeeded().out())
                .isEqualTo(ROWS);
    }

    @Test
    void aResumedRunWritesTheRowsThatWereWaiting() throws IOException {
        String numbered = """
                {"article": "a", "paragraph": 0, "text": "Ceasefire talks resume in Geneva"}
                {"article": "b", "paragraph": 0, "text": "Kenya and Somalia reopen their border"}
                {"article": "b", "paragraph": N, "text": "The presidents said that troops would leave."}
                {"article": "a", "paragraph": 1, "text": "Negotiators met on Monday to discuss a ceasefire."}
                """;
        Path out = root.resolve("out.jsonl");
        Object[] command = {"clean", "-", "--strict", "--resume", "-o", out};
        assertThat(Run.in(root, numbered.replace("N,", "5,"), command).code()).isEqualTo(1);
        String whole = numbered.replace("N,", "1,");
        Run.in(root, whole, command).succeeded();
        assertThat(Files.readString(out))
                .isEqualTo(Run.in(root, whole, "clean", "-").out());
    }

    @Test
    void ambiguousRowsAreNotCleanedWithoutTheOption() {
        String rows = asUnnumberedUrls(ROWS);
        Run refused = Run.in(root, rows, "clean", "-");
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.out()).doesNotContain("Geneva");
        assertThat(refused.err()).contains("standard input:3", "--article-column 'url'");
        assertThat(Run.in(root, rows, "clean", "-", "--article-column", "url")
                        .succeeded()
                        .out())
                .isEqualTo(asUnnumberedUrls(Run.in(root, ROWS, "clean", "-").out()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"url", "title"})
    void rowsThatDifferAreJoinedOnlyIfTheUserNamesTheirArticle(String field) {
        String rows = ROWS.replaceAll("\"n\":([0-9.]+)", "\"" + field + "\":\"$1\"");
        Run apart = Run.in(root, rows, "clean", "-", "--any-topic").succeeded();
        assertThat(apart.out()).doesNotContain("\"id\": \"a2\"");
        assertThat(apart.err()).contains("differ in '" + field + "'", "--article-column 'article' joins them");
        Run joined = Run.in(root, rows, "clean", "-", "--any-topic", "--article-column", "article");
        assertThat(joined.succeeded().out().lines().toList().get(4)).contains("\"id\": \"a2\", \"status\": \"ok\"");
    }

    @Test
    void onlyTheUrlOfTheRowOrItsMetadataTellsArticlesApart() {
        for (String owner : List.of("metadata", "image")) {
            String rows = ROWS.replaceAll("\"n\":([0-9.]+)", "\"tags\":[\"a\"], \"" + owner + "\":{\"url\":\"$1\"}");
            assertThat(Run.in(root, rows, "clean", "-").succeeded().err().contains("differ in 'url'"))
                    .isEqualTo(owner.equals("metadata"));
        }
    }

    private static String asUnnumberedUrls(String rows) {
        return rows.replace("\"article\"", "\"url\"").replaceAll("\"paragraph\":., ", "");
    }
}

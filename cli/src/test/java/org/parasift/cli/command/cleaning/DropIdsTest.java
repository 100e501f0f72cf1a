package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.cli.testing.Samples.FOOTBALL;
import static org.parasift.cli.testing.Samples.TALKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Samples;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.write.Rescue;

/** What {@code --drop-ids} removes, and how that is reported and undone. */
class DropIdsTest {
    @TempDir
    Path root;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--whole-lines",
                "--any-topic",
                "--topic-threshold=0",
                "--keep=ceasefire",
                "--keep-at-least=0.5",
                "--keep-articles-with=NATO"
            })
    void aListedArticleIsOffTopicWhateverTheOtherOptions(String option) throws IOException {
        Run run = clean(Samples.line("a", TALKS) + Samples.line("c", TALKS), "--drop-ids", ids("c"), option);
        assertThat(run.lines()[0]).contains("ceasefire");
        assertThat(run.lines()[1]).contains("\"text\":\"\"", "\"topic\": \"off-topic\"", "\"topic_probability\": 0.9");
        assertThat(run.err())
                .contains("--drop-ids: 1 article emptied\n", "kept 1, dropped 0 as off-topic, dropped 1 by id")
                .doesNotContain("to keep them", "lost more than half");
    }

    @Test
    void theArticleIsInTheRejectsAndTheLogAndIsRestored() throws IOException {
        Path in = Files.writeString(root.resolve("in.csv"), Samples.csv());
        Path out = root.resolve("out.csv");
        Path log = root.resolve("log.jsonl");
        Path rejects = root.resolve("rejects.csv");
        Path report = root.resolve("report.html");
        Run.in(
                        root,
                        "",
                        "clean",
                        in,
                        "-o",
                        out,
                        "--drop-ids",
                        ids("c"),
                        "--skip-off-topic",
                        "--removed",
                        log,
                        "--rejects",
                        rejects,
                        "--report",
                        report)
                .succeeded();
        assertThat(out).content().contains("\na,").doesNotContain("\nc,");
        assertThat(rejects).content().contains("\nc,", TALKS);
        assertThat(log).content().contains("article is marked as off-topic");
        assertThat(Run.in(root, "", "restore", out, "--removed", log).out()).isEqualTo(Samples.csv());
        assertThat(report)
                .content()
                .contains("<b>1</b> dropped on request", "data-drop=\"drop-ids-2.txt\"", "Removed 3 of 12 paragraphs")
                .doesNotContain("removed part of");
    }

    @Test
    void aLineDropsOnlyItsOwnId() throws IOException {
        List<String> ids =
                List.of("a", " a", "a ", "\"a\"", "'a'", "a b", "a\nb", "a,b", "it's \"b\"", "\uFEFFa", "a\\b");
        StringBuilder input = new StringBuilder();
        ids.forEach(
                id -> input.append("{\"id\":" + JsonObject.quote(id) + ",\"text\":" + JsonObject.quote(TALKS) + "}\n"));
        for (int i = 0; i < ids.size(); i++) {
            Run run = clean(input.toString(), "--drop-ids", ids(Rescue.line(ids.get(i))));
            assertThat(run.lines()[i]).as(ids.get(i)).contains("off-topic");
            assertThat(run.err()).as(ids.get(i)).contains("dropped 1 by id");
        }
    }

    @Test
    void anIdInBothListsIsKept() throws IOException {
        Path ids = ids("b");
        assertThat(clean(Samples.jsonl(), "--drop-ids", ids, "--keep-ids", ids).out())
                .contains("goalkeeper");
    }

    @Test
    void unknownAndSharedIdsAreReported() throws IOException {
        assertThat(clean(Samples.jsonl() + Samples.line("a", FOOTBALL), "--drop-ids", ids("a\nc\nx"))
                        .err())
                .contains("--drop-ids: 1 id matched no record: 'x'\n")
                .contains("several records have the id 'a', so it dropped only the first");
    }

    @Test
    void classifyGivesTheReason() throws IOException {
        assertThat(Run.in(root, Samples.jsonl(), "classify", "-", "--drop-ids", ids("a"))
                        .lines()[1])
                .contains(",DROP,")
                .contains("article is marked as off-topic");
    }

    @Test
    void aRunCannotBeResumedWithOtherIds() throws IOException {
        Path in = Files.writeString(root.resolve("in.jsonl"), Samples.jsonl());
        Path out = root.resolve("out");
        Run.in(root, "", "clean", in, "--out-dir", out, "--drop-ids", ids("a\nd"))
                .succeeded();
        assertThat(Run.in(root, "", "clean", in, "--out-dir", out, "--resume", "--drop-ids", ids("b\nc"))
                        .code())
                .isNotZero();
    }

    private Path ids(String lines) throws IOException {
        return Files.writeString(root.resolve("drop-ids.txt"), lines + "\n");
    }

    private Run clean(String input, Object... options) {
        List<Object> words = new ArrayList<>(List.of("clean", "-"));
        words.addAll(List.of(options));
        return Run.in(root, input, words.toArray()).succeeded();
    }
}

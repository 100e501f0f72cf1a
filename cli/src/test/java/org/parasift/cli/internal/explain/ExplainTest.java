package org.parasift.cli.internal.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.cli.testing.Samples.TEASER;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Samples;

/** Tests {@code explain} on a table. */
class ExplainTest {
    @TempDir
    Path root;

    @Test
    void idSelectsOneArticleAndIgnoresOtherBadRows() {
        Run run = Run.in(root, Samples.csv() + "d,news,\r\n", "explain", "-", "--id", "b");
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.out())
                .startsWith("b\ntopic: off-topic, probability 0.")
                .doesNotContain("a, paragraph", "c, paragraph");
        assertThat(run.out().lines())
                .filteredOn(line -> line.startsWith("b, paragraph "))
                .hasSize(4);
    }

    @Test
    void theTopicIsExplainedByWords() {
        String football = Run.in(root, Samples.csv(), "explain", "-", "--id", "b", "-p", 0)
                .out();
        assertThat(football.substring(0, football.indexOf("\n\n")))
                .containsPattern(" -\\d\\.\\d+  word “(league|coach|match|team|game)”")
                .containsPattern(" -\\d+\\.\\d+  score for geopolitics$");
    }

    @Test
    void paragraphsOfAnOffTopicArticleShowTheirOwnResult() {
        String story = Run.in(root, Samples.csv(), "explain", "-", "--id", "b", "-p", 0)
                .out();
        assertThat(story).containsPattern("decision DROP\nwithout the topic filter: on-topic, .*decision KEEP\n");
        String teaser = Run.in(root, Samples.csv(), "explain", "-", "--id", "b", "-p", 3)
                .out();
        assertThat(teaser).contains(TEASER).containsPattern("without the topic filter: spam, .*decision DROP\n");
    }

    @Test
    void unknownAndUnreadableIdsFail() {
        Run run = Run.in(root, Samples.csv() + "d,news,\r\n", "explain", "-", "--id", "z", "--id", "a", "--id", "d");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.out()).contains("a, paragraph 0");
        assertThat(run.err()).contains("no article has the id 'z' (the first id is 'a')", "no paragraph");
    }

    @Test
    void aShortArticleIsNamedAndALongTableSuggestsId() {
        String table = Samples.csv() + Samples.row("x", Samples.TALKS).repeat(10) + "short,news,The talks ended.\r\n";
        Run run = Run.in(root, table, "explain", "-", "-p", 2);
        assertThat(run.err()).contains("paragraph 2 of article 'short'", "use --id to select one");
    }
}

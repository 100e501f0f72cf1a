package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;

/** A record that cannot be read keeps its place in a table, so that later rows do not shift. */
class FailedRowsTest {
    private static final String STORY = "The talks went on.";

    @TempDir
    Path root;

    /** The smaller row fits in the reader's buffer, and the larger one does not. */
    @ParameterizedTest
    @ValueSource(ints = {2_000, 400_000})
    void anOversizedRowKeepsItsLeadingCells(int length) throws IOException {
        String large = "\"" + "x\n".repeat(length) + "\"";
        Run run = clean("in.csv", "id,site,text,n\na,s," + STORY + ",1\nb,t," + large + ",2\nc,u," + STORY + ",3\n");
        assertThat(run.code()).isOne();
        assertThat(run.out()).isEqualTo("id,site,text,n\na,s," + STORY + ",1\nb,t,,\nc,u," + STORY + ",3\n");
        assertThat(run.err()).contains("in.csv:3: a record of more than 1024 bytes", "heap", "its id is 'b'");
    }

    @Test
    void anOversizedParagraphKeepsItsRow() throws IOException {
        String header = "article,paragraph,text\n";
        String rest = "a,1," + STORY + "\nb,0," + STORY + "\n";
        Path log = root.resolve("log.jsonl");
        Run run = clean("in.csv", header + "a,0," + "x".repeat(2000) + "\n" + rest, "--removed=" + log);
        assertThat(run.out()).isEqualTo(header + "a,0,\n" + rest);
        assertThat(Run.in(root, run.out(), "restore", "-", "--removed", log).err())
                .contains("not restored");
    }

    @Test
    void theIdGoesInItsColumnEvenIfNoRecordIsRead() throws IOException {
        String large = "{\"article_id\": \"a\", \"text\": \"" + "x".repeat(2000) + "\"}\n";
        String small = "{\"article_id\": \"b\", \"text\": \"" + STORY + "\"}\n";
        assertThat(clean("in.jsonl", large + small).out()).isEqualTo("article_id,text\na,\nb," + STORY + "\n");
        assertThat(clean("in.jsonl", large).out()).isEqualTo("id,text\na,\n");
    }

    @Test
    void unreadableJsonKeepsItsPlaceEvenBeforeTheHeader() throws IOException {
        String large = "{\"n\": [1], \"id\": \"a\", \"text\": \"" + "x".repeat(9000) + "\"}\n";
        Run run = clean(
                "in.jsonl", large + "{\"id\": \"b\", \"text\": \"" + STORY + "\"}\n{\"id\": \"c\", \"text\": }\n");
        assertThat(run.out()).isEqualTo("id,text\na,\nb," + STORY + "\nin:3,\n");
        assertThat(run.err()).contains("its id is 'a'");
    }

    @Test
    void restoreGivesTheOtherRowsAndReportsTheOversizedOne() throws IOException {
        Path log = root.resolve("log.jsonl");
        String rest = "b," + STORY + "\n";
        Run cleaned = clean("in.csv", "id,text\na," + "x".repeat(2000) + "\n" + rest, "--removed=" + log);
        Run restored = Run.in(root, cleaned.out(), "restore", "-", "--removed", log);
        assertThat(restored.out()).isEqualTo("id,text\n" + rest);
        assertThat(restored.err()).contains("not restored", "its id is 'a'");
    }

    private Run clean(String name, String content) throws IOException {
        return clean(name, content, "--threads=1");
    }

    private Run clean(String name, String content, String option) throws IOException {
        Path file = Files.writeString(root.resolve(name), content);
        return Run.in(root, "", "clean", file, "--to=csv", "--any-topic", "--largest-record=1k", option);
    }
}

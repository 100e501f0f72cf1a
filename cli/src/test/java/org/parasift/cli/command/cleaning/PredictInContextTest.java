package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;

/** Uses a model whose labels depend only on a row's place in its article. */
class PredictInContextTest {
    @TempDir
    static Path root;

    @BeforeAll
    static void train() {
        StringBuilder table = new StringBuilder("doc_id,sent_id,text,label\n");
        for (int i = 0; i < 60; i++) {
            table.append(i / 3 + "," + i % 3 + ",Talks " + (100 + i) + (i % 3 == 0 ? ",lead\n" : ",rest\n"));
        }
        Run.in(root, table.toString(), "train", "-", "--recipe", "articles", "-o", root.resolve("own.psm"))
                .succeeded();
    }

    @ParameterizedTest
    @ValueSource(strings = {"doc_id,sent_id", "article,paragraph", "url,position"})
    void interleavedRowsKeepTheirOrderAndGetTheirContext(String columns) throws IOException {
        Path file = Files.writeString(
                root.resolve("new.csv"),
                columns
                        + ",text\na,1,Talks 201\nb,0,Talks 202\n,,\na,0,Talks 203\nb,1,Talks 204\nb,2,Talks 205\na,2,Talks 206\n");
        Run result =
                Run.in(root, "", "predict", file, "-m", root.resolve("own.psm")).succeeded();
        assertThat(result.out())
                .containsSubsequence(
                        "a,1,Talks 201,rest",
                        "b,0,Talks 202,lead",
                        "\n,,,,\n",
                        "a,0,Talks 203,lead",
                        "b,1,Talks 204,rest");
        assertThat(result.out()).hasLineCount(8);
        assertThat(result.err()).doesNotContain("context");
    }

    @Test
    void jsonRecordsStayOnePerRow() {
        String first = "{\"id\": 7, \"doc_id\": 1, \"sent_id\": 0, \"text\": \"Talks 201\"";
        String second = "{\"id\": 8, \"doc_id\": 1, \"sent_id\": 1, \"text\": \"Talks 202\"";
        String[] lines =
                predict(first + "}\n" + second + "}\n", "jsonl").out().lines().toArray(String[]::new);
        assertThat(lines).hasSize(2);
        assertThat(lines[0]).startsWith(first).contains("\"lead\"");
        assertThat(lines[1]).startsWith(second).contains("\"rest\"", "\"8\"");
    }

    @Test
    void anIncompleteArticleIsClassifiedRowByRowWithAWarning() {
        Run result = predict("doc_id,sent_id,text\na,0,Talks 201\na,2,Talks 202\n", "labels");
        assertThat(result.out()).hasLineCount(2);
        assertThat(result.err()).contains("paragraph 2 of article 'a'", "paragraph columns for 2 texts");
    }

    @Test
    void aTableWithoutTheColumnsCausesAWarning() {
        assertThat(predict("id,text\n1,Talks 201\n", "labels").err()).contains("context", "--article-column");
    }

    private static Run predict(String input, String format) {
        return Run.in(root, input, "predict", "-", "-m", root.resolve("own.psm"), "--to", format)
                .succeeded();
    }
}

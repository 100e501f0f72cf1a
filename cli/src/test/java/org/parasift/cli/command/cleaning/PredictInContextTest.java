package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.common.Console;
import org.parasift.io.internal.output.RecordOutput;

/** Uses a model whose labels depend only on a row's place in its article. */
class PredictInContextTest {
    private static final String ROWS = "article,paragraph,text\na,0,Talks 201\na,1,Talks 202\na,2,Talks 203\n";
    private static final String IN_CONTEXT = "lead\nrest\nrest\n";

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
    void jsonRecordsStayOnePerRow() throws IOException {
        String first = "{\"id\": 7, \"doc_id\": 1, \"sent_id\": 0, \"text\": \"Talks 201\"";
        String second = "{\"id\": 8, \"doc_id\": 1, \"sent_id\": 1, \"text\": \"Talks 202\"";
        String[] lines =
                predict(first + "}\n" + second + "}\n", "jsonl").out().lines().toArray(String[]::new);
        assertThat(lines).hasSize(2);
        assertThat(lines[0]).startsWith(first).contains("\"lead\"");
        assertThat(lines[1]).startsWith(second).contains("\"rest\"", "\"8\"");
    }

    @Test
    void anIncompleteArticleGivesItsRowsTheContextThatItHas() throws IOException {
        assertThat(predict("doc_id,sent_id,text\na,2,Talks 202\na,0,Talks 201\n", "labels")
                        .out())
                .isEqualTo("rest\nlead\n");
    }

    @Test
    void theRowsOfAnArticleFailIfTheirOrderIsUnclear() throws IOException {
        Path file = file("doc_id,sent_id,text\na,0,Talks 201\na,0,Talks 202\nb,0,Talks 203\nb,1,Talks 204\n");
        Run result = Run.in(root, "", "predict", file, "-m", root.resolve("own.psm"), "--to", "labels");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out()).isEqualTo("ERROR\nERROR\nlead\nrest\n");
        assertThat(result.err()).contains("a second time", "--paragraph-column");
    }

    @Test
    void aModelAmongTheInputsIsRefusedBeforeAnyLabel() throws IOException {
        Run result = Run.in(root, "", "predict", file(ROWS), root.resolve("own.psm"));
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("own.psm is a model", "-m");
    }

    @Test
    void aTableWithoutTheColumnsCausesAWarning() throws IOException {
        assertThat(predict("id,text\n1,Talks 201\n", "labels").err()).contains("context", "--article-column");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --from jsonl --to jsonl           | ''                     | {"id": N, "url": "u/N", "text": "Talks"}
        --to labels                       | ''                     | {"title": "Talks in Geneva go on", "text": "N"}
        --from csv --to jsonl             | id,title,text          | N,Geneva,Talks
        --to labels --article-column=     | doc_id,sent_id,text    | a,N,Talks
        """)
    void aClientGetsEachAnswerBeforeItSendsTheNextRow(String options, String header, String row) {
        List<String> messages = IntStream.range(0, 3)
                .mapToObj(i -> (i > 0 || header.isEmpty() ? "" : header + "\n") + row.replace("N", "" + i) + "\n")
                .toList();
        Client client = new Client(messages);
        RecordOutput out = new RecordOutput(client.answers, "standard output");
        Console console = new Console(client, out, OutputStream.nullOutputStream(), root, Console.Terminal.NONE, false);
        List<String> command = new ArrayList<>(List.of("predict", "-", "--model=" + root.resolve("own.psm")));
        command.addAll(List.of(options.split(" ", -1)));

        assertThat(Run.exitCode(console, command.toArray(String[]::new))).isZero();
        assertThat(client.received).containsExactly(1L, 2L, 3L);
    }

    @ParameterizedTest
    @ValueSource(strings = {ROWS, "doc_id,text\n7,Talks 201\n7,Talks 202\n7,Talks 203\n"})
    void pipedRowsGetTheLabelsOfAFileHoweverSlowlyTheyArrive(String rows) throws IOException {
        assertThat(labels(pipe(""), file(rows)).out()).isEqualTo(IN_CONTEXT);
        assertThat(labels(pipe(rows), "-").out()).isEqualTo(IN_CONTEXT);
        Client slow = new Client(rows.lines().map(line -> line + "\n").toList());
        assertThat(labels(slow, "-").out()).isEqualTo(IN_CONTEXT);
    }

    @Test
    void aFileKeepsItsContextNextToAPipe() throws IOException {
        assertThat(labels(pipe(ROWS), file(ROWS), "-").out()).startsWith(IN_CONTEXT);
    }

    @Test
    void aCompressedPipeKeepsItsContext() throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(compressed)) {
            pipe(ROWS).transferTo(out);
        }
        assertThat(labels(new ByteArrayInputStream(compressed.toByteArray()), "-")
                        .out())
                .isEqualTo(IN_CONTEXT);
    }

    private static Run predict(String input, String format) throws IOException {
        return Run.in(root, "", "predict", file(input), "-m", root.resolve("own.psm"), "--to", format)
                .succeeded();
    }

    private static Path file(String content) throws IOException {
        return Files.writeString(root.resolve("rows"), content);
    }

    private static Run labels(InputStream pipe, Object... arguments) {
        Stream<Object> command = Stream.of("predict", "-m", root.resolve("own.psm"), "--to", "labels");
        return Run.in(root, pipe, Stream.concat(command, Stream.of(arguments)).toArray())
                .succeeded();
    }

    private static InputStream pipe(String content) {
        return new ByteArrayInputStream(content.getBytes(StandardCharsets.UTF_8));
    }

    /** A client that sends its next message only when asked, and notes how many lines it has received by then. */
    private static final class Client extends InputStream {
        final ByteArrayOutputStream answers = new ByteArrayOutputStream();
        final List<Long> received = new ArrayList<>();
        private final Iterator<String> messages;
        private InputStream current;
        private boolean closed;

        Client(List<String> messages) {
            this.messages = messages.iterator();
            this.current = pipe(this.messages.next());
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            if (current.available() == 0 && !closed) {
                received.add(answers.toString(StandardCharsets.UTF_8).lines().count());
                closed = !messages.hasNext();
                current = pipe(closed ? "" : messages.next());
            }
            return current.read(into, from, length);
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int available() throws IOException {
            return current.available();
        }
    }
}

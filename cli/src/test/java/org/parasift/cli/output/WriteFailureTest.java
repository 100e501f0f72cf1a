package org.parasift.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.LinearModel;
import org.parasift.cli.Run;

/** Whichever write fails, the run says so, and what was written is the beginning of what belongs there. */
@Tag("slow")
@Tag("ci")
class WriteFailureTest {
    private static final int RECORDS = 1_500;

    @TempDir
    static Path root;

    @BeforeAll
    static void train() throws IOException {
        LinearModel.install(root);
    }

    /** Takes so many writes; of the next it takes half, and fails. */
    private static final class Failing extends ByteArrayOutputStream {
        private int left;
        private boolean failed;

        Failing(int writes) {
            left = writes;
        }

        /** {@link ByteArrayOutputStream#writeTo} calls this once for each write. */
        @Override
        public synchronized void write(byte[] bytes, int from, int length) {
            if (length == 0 || left-- > 0) {
                super.write(bytes, from, length);
                return;
            }
            super.write(bytes, from, length / 2);
            failed = true;
            sneak(new IOException("Input/output error"));
        }

        /** The overridden method declares no exception, but real streams throw. */
        @SuppressWarnings("unchecked")
        private static <E extends Exception> void sneak(Exception e) throws E {
            throw (E) e;
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "classify - --from jsonl",
                "classify - --from jsonl --to jsonl --threads 3",
                "clean - --from jsonl --to text",
                "clean - --from jsonl --to jsonl --threads 3"
            })
    void ofStandardOutput(String command) {
        StringBuilder records = new StringBuilder();
        for (int i = 0; i < RECORDS; i++) {
            records.append("{\"id\":\"r")
                    .append(i)
                    .append("\",\"text\":\"The talks of day ")
                    .append(i);
            records.append(" went on in the capital, officials of both sides said.\\nFollow us on Twitter\"}\n");
        }
        Object[] args = LinearModel.addOption(root, (Object[]) command.split(" ", -1));
        Run whole = Run.in(root, records.toString(), args);
        assertThat(whole.code()).as(whole.err()).isZero();
        int writes = 0;
        for (Failing out = new Failing(0); ; out = new Failing(++writes)) {
            Run run = Run.onto(out, root, records.toString(), args);
            if (!out.failed) {
                break;
            }
            assertThat(run.code()).as("write %d of %s", writes, command).isEqualTo(1);
            assertThat(run.err())
                    .contains("parasift: standard output: Input/output error\n")
                    .doesNotContain("records");
            assertThat(whole.out()).startsWith(run.out());
        }
        assertThat(writes).as("writes that failed, one after the other").isGreaterThan(1);
    }

    /** The last column is a file that the run must have written. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            clean @/in.csv,                                 0,
            clean @/in.csv -o @/out --report -,             0, out
            clean @/in.csv --removed @/log,                 1,
            clean @/in.csv --rejects @/rejects/,            1,
            clean @/in.csv --report @/page.html,            1,
            clean @/in.csv -o @/out --removed -,            1,
            clean @/in.csv --out-dir @/out --removed -,     1,
            evaluate @/in.csv --report @/page.html,         0, page.html
            train @/in.csv -o @/m.psm --report @/page.html, 0, page.html
            """)
    void aClosedPipeIsAnErrorOnlyIfAnotherOutputIsUnfinished(
            String command, int code, @Nullable String written, @TempDir Path folder) throws IOException {
        Files.writeString(
                folder.resolve("in.csv"), "text,label\n" + "The talks go on.,on-topic\nRead more,spam\n".repeat(8));
        String[] words = Stream.of(command.split(" ", -1))
                .map(word -> word.replace("@", folder.toString()))
                .toArray(String[]::new);

        Run run = Run.failingAfter(0, "Broken pipe", root, words);

        assertThat(run.code()).as(run.err()).isEqualTo(code);
        assertThat(run.err().contains("pipe")).as(run.err()).isEqualTo(code != 0);
        if (written != null) {
            assertThat(folder.resolve(written)).isNotEmptyFile();
        }
    }
}

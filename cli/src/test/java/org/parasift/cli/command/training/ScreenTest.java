package org.parasift.cli.command.training;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.cli.common.Console;
import org.parasift.io.internal.output.RecordOutput;

/** What gives way when a summary is longer than the screen. */
class ScreenTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @Test
    void settingsAndRowsOfTheTableGiveWayBeforeDetails() throws IOException {
        print(screen(10));

        assertThat(out.toString(UTF_8).lines())
                .hasSize(30)
                .contains("row 18", "topic     detail", "warning   caveat 10")
                .doesNotContain("row 19", "trainer   setting");
        assertThat(err.size()).isZero();
    }

    @Test
    void warningsThatDoNotFitGoToStandardError() throws IOException {
        print(screen(28));

        assertThat(out.toString(UTF_8).lines()).hasSize(30).contains("warning   caveat 26", "wrote     model");
        assertThat(err.toString(UTF_8)).isEqualTo("parasift: warning: caveat 27\nparasift: warning: caveat 28\n");
    }

    @Test
    void textWrapsBetweenClausesUnlessThatTakesMoreLines() {
        assertThat(TerminalText.wrap("one two; three four", 15)).containsExactly("one two;", "three four");
        assertThat(TerminalText.wrap("a. bb cc dd. e", 9)).containsExactly("a. bb cc", "dd. e");
        assertThat(TerminalText.cut("日本語の文", 6)).isEqualTo("日本…");
        assertThat(TerminalText.cutMiddle("a long name 17", 9)).isEqualTo("a lon… 17");
    }

    private static Screen screen(int warnings) {
        return new Screen()
                .table(rows -> numbered("row ", rows))
                .detail("topic", List.of("detail"))
                .setting("trainer", "setting")
                .warnings(numbered("caveat ", warnings))
                .add("wrote", "model");
    }

    private static List<String> numbered(String start, int count) {
        return IntStream.rangeClosed(1, count).mapToObj(i -> start + i).toList();
    }

    private void print(Screen screen) throws IOException {
        screen.print(new Console(new RecordOutput(out, "output"), err, Path.of("")), 0, false);
    }
}

package org.parasift.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.parasift.io.internal.output.RecordOutput;

class ProgressBarTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private long seconds;

    private Console console(Console.Terminal terminal) {
        return new Console(
                new ByteArrayInputStream(new byte[0]),
                new RecordOutput(out, "standard output"),
                err,
                Path.of("."),
                terminal,
                true);
    }

    private ProgressBar progress(Console console, boolean resultsOnStandardOutput) {
        return new ProgressBar(console.messages(), resultsOnStandardOutput, () -> seconds * 1_000_000_000L);
    }

    private String said() {
        String text = err.toString(StandardCharsets.UTF_8);
        err.reset();
        return text;
    }

    @Test
    void aBarIsRewrittenInPlaceAndMakesWayForTalk() {
        Console console = console(new Console.Terminal(false, true));
        ProgressBar progress = progress(console, true);
        progress.show(0.1, () -> "1 record");
        assertThat(said()).as("nothing in the first second").isEmpty();
        seconds = 10;
        progress.show(0.25, () -> "1 record");
        assertThat(said()).isEqualTo("\r\r[#####...............]  25 %  1 record, 0:30 left");
        console.complain("x");
        assertThat(said()).matches("\r +\rparasift: x\n\r\r\\[#####\\.+\\]  25 %  1 record, 0:30 left");
        seconds = 20;
        progress.show(-1, () -> "2 records");
        assertThat(said()).matches("\r +\r2 records");
        progress.close();
        assertThat(said()).isEqualTo("\r" + " ".repeat(9) + "\r");
        assertThat(out.size()).isZero();
    }

    /** A line that wrapped could not be rewritten: it would leave a trail. */
    @Test
    void aNarrowTerminalGetsTheFiguresWithoutTheBar() {
        Console console = console(new Console.Terminal(false, true, 40));
        ProgressBar progress = progress(console, true);
        seconds = 10;
        progress.show(0.25, () -> "1 record, 1 records/s");
        assertThat(said()).isEqualTo("\r\r 25 %  1 record, 1 records/s, 0:30 left");
        seconds = 20;
        progress.show(0.5, () -> "1,234,567 records, 123,456 records/s");
        assertThat(said()).matches("\r +\r 50 %  1,234,567 records, 123,456 recor");
        assertThat(Console.Terminal.parse("2", "132")).isEqualTo(new Console.Terminal(false, true, 132));
        assertThat(Console.Terminal.parse("12", "0").columns()).isEqualTo(80);
        assertThat(Console.Terminal.parse("", "").columns()).isEqualTo(80);
    }

    @Test
    void withoutATerminalThereIsAPlainLineNowAndThen() {
        ProgressBar progress = progress(console(Console.Terminal.NONE), true);
        for (seconds = 1; seconds <= 25; seconds++) {
            double share = seconds / 100.0;
            progress.show(share, () -> seconds + " records");
        }
        assertThat(said()).isEqualTo(" 10 %  10 records, 1:30 left\n 20 %  20 records, 1:20 left\n");
        assertThat(out.size()).isZero();
    }

    @Test
    void noBarIsDrawnOverResultsOnTheSameTerminal() {
        Console console = console(new Console.Terminal(true, true));
        assertThat(console.messages().hasStatus(true)).isFalse();
        assertThat(console.messages().hasStatus(false)).isTrue();
    }

    @Test
    void timesAreReadable() {
        assertThat(ProgressBar.clockTime(4.6)).isEqualTo("0:05");
        assertThat(ProgressBar.clockTime(754)).isEqualTo("12:34");
        assertThat(ProgressBar.clockTime(3723)).isEqualTo("1:02:03");
    }
}

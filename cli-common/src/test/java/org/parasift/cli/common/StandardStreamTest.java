package org.parasift.cli.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandardStreamTest {
    /** ESC, BEL, CR and the like are written as ^[ ^G ^M, a control character of two bytes as ^?. */
    @ParameterizedTest
    @CsvSource(
            ignoreLeadingAndTrailingWhitespace = false,
            delimiter = '>',
            value = {
                "grain ^[]0;owned^G ships>grain ⎋]0;owned␇ ships",
                "^[[2Jcleared>⎋[2Jcleared",
                "^[[32mKEEP^[[0m>^[[32mKEEP^[[0m",
                "^[[8mhidden>⎋[8mhidden",
                "^[[1;31mred>^[[1;31mred",
                "two^M^Jlines>two^M^Jlines",
                "hides^Mwhat stood here>hides␍what stood here",
                "Zürich, Київ 東京 ☃>Zürich, Київ 東京 ☃",
                "eight bits^?2J>eight bits\uFFFD2J"
            })
    void aTerminalShowsTextAsText(String written, String shown) {
        assertThat(shown(written, false)).isEqualTo(raw(shown));
    }

    @ParameterizedTest
    @CsvSource({"12 %^M13 %"})
    void aLineOfProgressMayBeWrittenAnew(String line) {
        assertThat(shown(line, true)).isEqualTo(raw(line));
    }

    /** A pipe that the next program has closed is no error; a full disk is one. */
    @ParameterizedTest
    @CsvSource({"pipe:[42], Broken pipe", "/tmp/out.txt, Datenübergabe unterbrochen"})
    void aClosedPipeIsOneInEveryLanguage(String leadsTo, String message, @TempDir Path folder) throws IOException {
        OutputStream closed = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException("Datenübergabe unterbrochen");
            }
        };
        Path descriptor = Files.createSymbolicLink(folder.resolve("1"), Path.of(leadsTo));
        try (StandardStream stream = new StandardStream(closed, false, false, descriptor)) {
            assertThatThrownBy(() -> stream.write('a')).hasMessage(message);
        }
    }

    private static String shown(String written, boolean returns) {
        byte[] bytes = raw(written).getBytes(StandardCharsets.UTF_8);
        return new String(StandardStream.shown(bytes, 0, bytes.length, returns), StandardCharsets.UTF_8);
    }

    private static String raw(String text) {
        return text.replace("^[", "\u001B")
                .replace("^G", "\u0007")
                .replace("^M", "\r")
                .replace("^J", "\n")
                .replace("^?", "\u009B");
    }
}

package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Samples;

/** What {@code clean} reports about the language and charset of an article. */
class LanguageOutputTest {
    @TempDir
    Path root;

    @Test
    void jsonHasTheDetectedLanguage() {
        Run run = Run.in(root, Samples.line("a", Samples.TALKS), "clean", "-", "--to", "jsonl");
        assertThat(run.out()).contains("\"detected_language\": \"en\"");
    }

    @Test
    void wronglyDecodedTextIsKeptWithAMessageThatNamesTheCause() {
        byte[] utf8 = "Правительство открыло границу.\nЛюди ждали на мосту.\n".getBytes(StandardCharsets.UTF_8);
        String garbled = new String(utf8, StandardCharsets.ISO_8859_1);
        Run run = Run.in(root, garbled, "clean", "-");
        assertThat(run.code()).isZero();
        assertThat(run.out()).isEqualTo(garbled);
        assertThat(run.err()).contains("1 article kept for review", "wrong charset");
    }
}

package org.parasift.cli.output;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Samples;
import org.parasift.io.internal.record.JsonObject;

/** The summary's count of the articles that the topic filter does not check. */
class UncheckedTopicsTest {
    private static final String GREEK = "Η κυβέρνηση ανακοίνωσε τη Δευτέρα νέα μέτρα για τα σχολεία της χώρας, τα οποία"
            + " θα ισχύσουν από τον επόμενο μήνα, σύμφωνα με τον υπουργό που μίλησε στους δημοσιογράφους.";

    private static final String INPUT = line(Samples.TALKS)
            + line(GREEK)
            + line(GREEK)
            + line("Сборная выиграла турнир, и крикет снова в моде.")
            + line(new String(GREEK.getBytes(UTF_8), ISO_8859_1));

    @TempDir
    Path root;

    @ParameterizedTest
    @ValueSource(strings = {"clean", "classify"})
    void everyUncheckedArticleIsCounted(String command) {
        assertThat(Run.in(root, INPUT, command, "-").err())
                .contains("4 articles not checked for the topic: ", "; 1 decoded with the wrong charset");
    }

    @Test
    void unsupportedLanguagesAreNamed() {
        assertThat(Run.in(root, INPUT, "clean", "-").err())
                .contains("2 in a language that the filter does not support (el 2); 1 too short or in an unidentified");
    }

    @Test
    void nothingIsReportedWithoutTheFilter() {
        Run run = Run.in(root, INPUT, "clean", "-", "--any-topic", "--to=text").succeeded();
        assertThat(run.out()).contains(Samples.TALKS, GREEK);
        assertThat(run.err()).doesNotContain("not checked");
    }

    private static String line(String text) {
        return "{\"text\":" + JsonObject.quote(text) + "}\n";
    }
}

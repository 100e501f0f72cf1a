package org.parasift.cli.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Samples;
import org.parasift.io.internal.record.JsonObject;

/** The requests that the Python package sends to {@code clean}. */
class ClientRequestTest {
    private static final String PAGE = "<meta charset=windows-1251><p>Привет";

    @TempDir
    Path root;

    @Test
    void aRequestToClassifyGivesTheOutputOfClassify() {
        String input = record(Samples.TALKS, "{\"classify\": true}");
        assertThat(Run.in(root, input, "clean", "-", "--to=jsonl", "--request-field=request")
                        .out())
                .isEqualTo(Run.in(root, input, "classify", "-", "--to=jsonl").out());
    }

    @Test
    void detailsAddTheRemovedSpans() {
        String text = Samples.TALKS + "\n" + Samples.TEASER;
        String span = "{\"start\": " + (Samples.TALKS.length() + 1) + ", \"end\": " + text.length() + ", \"reason\": ";
        assertThat(answer(text, "{\"details\": true}")).contains("\"spans\": [" + span);
        assertThat(answer(text, "{}")).contains("\"text\": ").doesNotContain("\"error\"", "spans");
    }

    @Test
    void aPageIsDecodedByItsDeclarationUnlessItIsSentAsUtf8() {
        assertThat(answer(base64(Charset.forName("windows-1251")), "{\"classify\": true, \"page\": true}"))
                .contains("\"text\": \"Привет\"");
        assertThat(answer(base64(StandardCharsets.UTF_8), "{\"classify\": true, \"page\": true, \"utf8\": true}"))
                .contains("\"text\": \"Привет\"");
    }

    @Test
    void aPageThatIsNotBase64FailsItsRecord() {
        assertThat(answer(PAGE, "{\"page\": true}")).contains("\"status\": \"error\"", "a page in Base64");
    }

    @Test
    void aPageInAnUnavailableCharsetFailsItsRecord() {
        byte[] page = "<meta charset=iso-8859-10><p>Sámi".getBytes(StandardCharsets.ISO_8859_1);
        assertThat(answer(Base64.getEncoder().encodeToString(page), "{\"page\": true}"))
                .contains("\"status\": \"error\"", "iso-8859-10");
    }

    private static String base64(Charset charset) {
        return Base64.getEncoder().encodeToString(PAGE.getBytes(charset));
    }

    private static String record(String text, String request) {
        return "{\"text\": " + JsonObject.quote(text) + ", \"request\": " + request + "}\n";
    }

    private String answer(String text, String request) {
        return Run.in(root, record(text, request), "clean", "-", "--to=jsonl", "--request-field=request")
                .out();
    }
}

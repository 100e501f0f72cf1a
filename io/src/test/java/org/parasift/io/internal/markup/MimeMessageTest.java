package org.parasift.io.internal.markup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MimeMessageTest {
    @Test
    void theFirstPageOfASavedOneIsItsText() {
        String saved = """
            From: <Saved by Blink>
            MIME-Version: 1.0
            Content-Type: multipart/related;
            \ttype="text/html"; boundary="--x(1)--"

            ----x(1)--
            Content-Type: image/png
            Content-Transfer-Encoding: base64

            PGh0bWw+
            ----x(1)--
            Content-Type: text/html; charset=windows-1252
            Content-Transfer-Encoding: quoted-printable

            <p>G=F6teborg and =
            Malm=F6 = 2</p>
            ----x(1)----
            """;
        for (String text : new String[] {saved, saved.replace("\n", "\r\n")}) {
            MimeMessage message = parse(text).orElseThrow();
            assertThat(message.isPage()).isTrue();
            assertThat(message.source().text().strip()).isEqualTo("<p>Göteborg and Malmö = 2</p>");
        }
    }

    @Test
    void aMessageOfPlainTextIsItsText() {
        String mail =
                "MIME-Version: 1.0\nContent-Type: text/plain\nContent-Transfer-Encoding: base64\n\nVGhlIHRh\nbGtz\n";
        assertThat(parse(mail)).hasValue(new MimeMessage(false, new MarkupSource("The talks", 0)));
        assertThat(parse("Content-Type: image/png\n\nx")).isEmpty();
    }

    private static Optional<MimeMessage> parse(String message) {
        return MimeMessage.parse(message.getBytes(StandardCharsets.UTF_8), Optional.empty());
    }
}

package org.parasift.io.internal.markup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MimeMessageTest {
    private static final String IMAGE = part("image/png\nContent-Disposition: inline; filename=a.png", "x");

    private final Set<String> notices = new LinkedHashSet<>();

    @Test
    void aSavedPageIsDecoded() {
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
        assertThat(parse(mail)).hasValue(new MimeMessage(false, new MarkupSource("The talks", 0), Optional.empty()));
        assertThat(parse("Content-Type: image/png\n\nx")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        format=flowed; delsp=yes     | 安全理 ␊事会␊␊The talks  ␊go on.␊ | 安全理事会␊␊The talks go on.␊
        Format="Flowed"; DelSp="Yes" | cease ␊fire                      | ceasefire
        format=flowed                | The talks ␊go on.␊Next ␊␊Last    | The talks go on.␊Next ␊␊Last
        format=flowed                | News ␊ From Doha␊ >5 ships       | News From Doha␊>5 ships
        format=flowed                | > One ␊> two ␊>> three ␊four     | > One two ␊>> three ␊four
        format=flowed                | Regards ␊-- ␊The desk            | Regards ␊-- ␊The desk
        format=fixed; delsp=yes      | The talks ␊go on.                | The talks ␊go on.
        """)
    void flowedTextIsUnwrapped(String parameters, String body, String text) {
        String mail = part("text/plain; charset=utf-8; " + parameters, body.replace("␊", "\n"));
        assertThat(texts(mail)).containsExactly(text.replace("␊", "\n"));
        assertThat(texts(mail.replace("\n", "\r\n"))).containsExactly(text.replace("␊", "\r\n"));
    }

    @Test
    void inlinePartsAreJoinedAndAttachmentsReported() {
        String mail = multipart(
                "mixed",
                part("text/html\nContent-Disposition: attachment; filename=\"=?utf-8?Q?=C3=A4.html?=\"", "<p>No"),
                multipart(
                        "alternative",
                        part("text/plain", "No"),
                        multipart("mixed", part("text/html", "<html>One</html>"), IMAGE, part("text/html", "Two"))),
                part("application/pdf; name=b.pdf", "%PDF"),
                part("text/plain", "Three <c>\nwrapped"));
        assertThat(texts(mail)).containsExactly("One\n\nTwo\n\nThree <c> wrapped\n");
        assertThat(notices).containsExactly("attachment skipped: text/html", "attachment skipped: application/pdf");
    }

    @Test
    void plainTextAroundAPictureIsJoined() {
        assertThat(texts(multipart("mixed", part("text/plain", "One"), IMAGE, part("text/plain", "Two"))))
                .containsExactly("One\n\nTwo");
        assertThat(notices).isEmpty();
    }

    @Test
    void anAlternativeWithoutTextIsNotChosen() {
        assertThat(texts(multipart("alternative", part("text/plain", "One"), part("text/html", "<img src=a>"))))
                .containsExactly("One");
    }

    @Test
    void anAttachmentIsReadIfThereIsNoBody() {
        assertThat(texts(multipart("mixed", part("text/plain", ""), part("text/html; name=a.html", "One"))))
                .containsExactly("One\n");
    }

    @Test
    void theStartParameterNamesTheRoot() {
        String[] parts = {part("text/html\nContent-ID: <f>", "Frame"), part("text/html\nContent-ID: <p>", "Page")};
        assertThat(texts(multipart("related; start=\"<p>\"", parts))).containsExactly("Page\n");
        assertThat(texts(multipart("related", parts))).containsExactly("Frame\n");
    }

    @Test
    void attachedMessagesAreSeparateArticles() {
        String attached = part("message/rfc822\nContent-Disposition: attachment", part("text/html", "Two"));
        assertThat(texts(multipart("mixed", attached, part("text/plain", "One"))))
                .containsExactly("One", "Two\n");
        assertThat(notices).containsExactly("an attached message was read as a separate article");
        assertThat(texts(multipart("digest", "\nSubject: a\n\nOne", "\nSubject: b\n\nTwo")))
                .containsExactly("One", "Two");
    }

    @Test
    void aMessageCutOffAnywhereInItsBodyIsReported() {
        String mail = multipart("mixed", part("text/plain", "One two"), IMAGE).strip();
        for (int end = mail.indexOf("two"); end <= mail.length(); end++) {
            notices.clear();
            assertThat(texts(mail.substring(0, end)).get(0)).startsWith("One");
            assertThat(notices.stream().filter(notice -> notice.contains("cut off")))
                    .as(mail.substring(0, end))
                    .hasSize(end < mail.length() ? 1 : 0);
        }
    }

    @Test
    void aBase64BodyThatEndsWithinAGroupIsReported() {
        String mail = part("text/plain\nContent-Transfer-Encoding: base64", "VGhlIHRh\r\nbGtz");
        texts(mail + "\r\n");
        assertThat(notices).isEmpty();
        texts(mail + "IG");
        assertThat(notices).singleElement().asString().contains("cut off");
    }

    private static String part(String type, String body) {
        return "Content-Type: " + type + "\n\n" + body;
    }

    private static String multipart(String subtype, String... parts) {
        String boundary = "b" + Arrays.hashCode(parts);
        String line = "\n--" + boundary;
        return "Content-Type: multipart/" + subtype + "; boundary=" + boundary + "\n" + line + "\n"
                + String.join(line + "\n", parts) + line + "--\n";
    }

    private List<String> texts(String mail) {
        return MimeMessage.parseAll(mail.getBytes(StandardCharsets.UTF_8), Optional.empty(), notices::add).stream()
                .map(body -> body.isPage()
                        ? HtmlText.of(body.source().text())
                        : body.source().text())
                .toList();
    }

    private static Optional<MimeMessage> parse(String message) {
        return MimeMessage.parseAll(message.getBytes(StandardCharsets.UTF_8), Optional.empty(), notice -> {}).stream()
                .findFirst();
    }
}

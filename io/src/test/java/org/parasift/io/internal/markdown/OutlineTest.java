package org.parasift.io.internal.markdown;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.io.internal.markup.HtmlText;

/** The Markdown for each kind of markup, as {@code spec/markdown.txt} lists it, and the limits on its size. */
class OutlineTest {
    private static final String ADDRESS = "https://news.example/world/story.html";
    private static final Pattern REMOVED = Pattern.compile("⟦.*?⟧");

    private static HtmlText.Parsed parse(String html) {
        return HtmlText.parsePage("", html, notice -> {}, true);
    }

    private static String markdown(String html, String address) {
        HtmlText.Parsed parsed = parse(html);
        String text = parsed.page().article().text();
        BitSet removed = new BitSet();
        REMOVED.matcher(text).results().forEach(cut -> removed.set(cut.start(), cut.end()));
        return parsed.outline().orElseThrow().toMarkdown(text, removed, address);
    }

    static Stream<String> writesAsSpecified() throws IOException {
        try (InputStream in = Objects.requireNonNull(OutlineTest.class.getResourceAsStream("/spec/markdown.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().filter(line -> line.startsWith("<"));
        }
    }

    @ParameterizedTest
    @MethodSource
    void writesAsSpecified(String line) {
        String[] sides = line.replace('␊', '\n').replace('␠', ' ').split(" => ", 2);
        assertThat(markdown(sides[0], ADDRESS)).isEqualTo(sides[1] + "\n");
    }

    @Test
    void relativeLinksAreTextWithoutAnAddress() {
        assertThat(markdown("<a href=/a>A</a> <a href=http://b.example>B</a>", ""))
                .isEqualTo("A [B](http://b.example)\n");
    }

    @Test
    void nothingKeptIsEmpty() {
        assertThat(markdown("<h1>⟦Menu⟧</h1>", ADDRESS)).isEmpty();
    }

    @Test
    void anotherTextIsWrittenAsEscapedParagraphs() {
        Outline outline = parse("<h1>Talks</h1>").outline().orElseThrow();
        assertThat(outline.toMarkdown("  # One\r\n<b>\n", new BitSet(), "")).isEqualTo("\\# One\n\n\\<b>\n");
    }

    @Test
    void anotherTextGetsTheMarkupOfItsEqualLines() {
        Outline outline =
                parse("<ul><li>One<li><b>Two</b><li>Three</ul>").outline().orElseThrow();
        assertThat(outline.toMarkdown("Three\n\n\nOne\nTwo\nThree", new BitSet(), ""))
                .isEqualTo("Three\n\n- One\n- **Two**\n- Three\n");
    }

    @Test
    void aPageThatIsReadAsOneParagraphKeepsItsStructure() {
        Outline outline = parse("<p>&nbsp;<h1>Talks</h1><p>Story").outline().orElseThrow();
        assertThat(outline.toMarkdown("Talks\n\nStory", new BitSet(), "")).isEqualTo("# Talks\n\nStory\n");
    }

    @Timeout(60)
    @ParameterizedTest
    @ValueSource(
            strings = {
                "<blockquote>a ",
                "<ol start=99999999><li>a ",
                "<table><tr><td>a<td>b ",
                "<b><i>a </i>(</b>",
                "<i>(</i>a<b>.",
                "<td colspan=999999999 rowspan=999999999>a",
                "<tr><td rowspan=0>a",
                "<tr><td colspan=3 rowspan=999>a<td>b"
            })
    @Tag("slow")
    void outputIsProportionalToRepeatedMarkup(String piece) {
        String html = (piece.matches("<t[dr].*") ? "<table>" : "") + piece.repeat(5000);
        String markdown = markdown(html, ADDRESS);
        assertThat(markdown.length()).isLessThan(10 * html.length());
        assertThat(new Rendered(markdown).words())
                .isEqualTo(Rendered.words(parse(html).page().article().text()));
    }

    @Test
    void deepQuotationsAreFlattened() {
        assertThat(markdown("<blockquote>".repeat(100) + "a", ADDRESS)).isEqualTo("> ".repeat(8) + "a\n");
    }

    @Test
    void aLongTargetIsNotRepeatedForEveryLine() {
        String html = "<a href=/" + "a".repeat(4000) + ">" + "b<br>".repeat(10_000);
        Rendered rendered = new Rendered(markdown(html, ADDRESS));
        assertThat(rendered.words()).hasSize(10_000);
        assertThat(rendered.links).hasSizeBetween(1, 500);
    }
}

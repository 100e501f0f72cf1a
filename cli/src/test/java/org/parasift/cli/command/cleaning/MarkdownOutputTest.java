package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.ArticleCleaner;
import org.parasift.cli.Run;
import org.parasift.io.ArticleIO;
import org.parasift.io.internal.record.JsonObject;

/** {@code clean --markdown} with each kind of input and output. */
class MarkdownOutputTest {
    private static final String FIRST =
            "Negotiators from both countries met in %s on Monday to discuss a ceasefire along the border.";
    private static final String SECOND =
            "The foreign ministers said that troops would withdraw from the disputed region by the spring.";
    private static final String STORY =
            "<h1>Talks resume</h1><p>" + FIRST.formatted("<a href=geneva>Geneva</a>") + "</p><p>" + SECOND + "</p>";
    private static final String PAGE = "<!doctype html><html lang=en><title>Talks resume</title>"
            + "<link rel=canonical href=https://news.example/world/talks><nav><a href=/>Home</a></nav><article>"
            + STORY + "</article><footer><a href=/terms>Terms</a></footer></html>";
    private static final String MARKDOWN = "# Talks resume\n\n"
            + FIRST.formatted("[Geneva](https://news.example/world/geneva)") + "\n\n" + SECOND + "\n";

    @TempDir
    Path root;

    private Run clean(String name, String content, Object... options) throws IOException {
        Path in = Files.writeString(root.resolve(name), content);
        return Run.in(
                root,
                "",
                Stream.concat(Stream.of("clean", in, "--any-topic"), Stream.of(options))
                        .toArray());
    }

    private static String record(String text) {
        return "{\"url\": \"https://news.example/world/other\", \"text\": " + JsonObject.quote(text) + "}\n";
    }

    @Test
    void theLibraryWritesTheSameAsTheCommand() throws IOException {
        assertThat(clean("page.html", PAGE, "--markdown").out()).isEqualTo(MARKDOWN);
        assertThat(ArticleIO.toMarkdown(PAGE, "", ArticleCleaner.builtIn().anyTopic()))
                .isEqualTo(MARKDOWN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPageOrFragmentFillsAFieldOrACell(boolean isPage) throws IOException {
        String input = record(isPage ? PAGE : STORY);
        assertThat(clean("in.jsonl", input, "--markdown", "--to", "jsonl").out())
                .contains(JsonObject.quote(MARKDOWN));
        assertThat(clean("in.jsonl", input, "--markdown", "--to", "csv").out()).contains("\"" + MARKDOWN + "\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<rss><channel><item><title>News</title><link>$</link><description><![CDATA[%]]></description></item></channel></rss>",
                "<feed><entry><title>News</title><link href='$'/><content type='xhtml'><div>%</div></content></entry></feed>",
                "<articles><article><title>News</title><url>$</url><body><![CDATA[<html><body>%</body></html>]]></body></article></articles>"
            })
    void htmlInXmlIsConverted(String xml) throws IOException {
        String input =
                xml.replace("$", "https://news.example/world/a").replace("%", STORY.replace("=geneva", "='geneva'"));
        String plain = clean("in.xml", input).out();
        assertThat(clean("in.xml", input, "--markdown").out())
                .isEqualTo(plain.replace("Talks resume", "# Talks resume")
                        .replace("Geneva", "[Geneva](https://news.example/world/geneva)"));
    }

    @Test
    void aBracketThatIsNoTagStaysTextAndKeepsTheStructure() throws IOException {
        String input = record(STORY.replace("on Monday", "<press@un.example> on Monday"));
        assertThat(clean("in.jsonl", input, "--markdown", "--to=text").out())
                .isEqualTo(MARKDOWN.replace("on Monday", "\\<press@un.example> on Monday"));
    }

    @Test
    void textThatLooksLikeMarkdownDoesNotTurnOffEscaping() throws IOException {
        String input = record("GENEVA<p>" + FIRST.formatted("[a](/b) &lt;img src=x&gt;") + "</p>");
        assertThat(clean("in.jsonl", input, "--markdown", "--to=text", "--keep", "ceasefire")
                        .out())
                .contains("\\[a\\](/b) \\<img src=x>");
    }

    @Test
    void aFileStartsWithFrontMatter() throws IOException {
        clean("page.html", PAGE, "--markdown", "--out-dir", root.resolve("out"));
        assertThat(root.resolve("out/page.md"))
                .content()
                .startsWith("---\ntitle: \"Talks resume\"\n")
                .contains("url: \"https://news.example/world/talks\"\n")
                .endsWith("---\n\n" + MARKDOWN);
    }

    @Test
    void aBlankLineSeparatesPages() throws IOException {
        assertThat(clean("in.jsonl", record(PAGE).repeat(2), "--markdown", "--to=text")
                        .out())
                .isEqualTo(MARKDOWN + "\n" + MARKDOWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<br>"})
    void textPassesThrough(String strayTag) throws IOException {
        String input = record(MARKDOWN + strayTag);
        assertThat(clean("in.jsonl", input, "--markdown", "--to", "jsonl").out())
                .contains("[Geneva](")
                .isEqualTo(clean("in.jsonl", input, "--to", "jsonl").out());
    }

    @Test
    void markdownAsAFormatNamesTheOption() throws IOException {
        Run run = clean("page.html", PAGE, "--to", "markdown");
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("use --markdown");
    }

    @Test
    void theLogRestoresTheExtractedText() throws IOException {
        Path markdown = root.resolve("out.md");
        Path text = root.resolve("out.txt");
        clean("page.html", PAGE, "--markdown", "-o", markdown, "--removed", root.resolve("markdown.log"));
        clean("page.html", PAGE, "-o", text, "--removed", root.resolve("text.log"));

        Run fromMarkdown = Run.in(root, "", "restore", markdown, "--removed", root.resolve("markdown.log"));
        Run fromText = Run.in(root, "", "restore", text, "--removed", root.resolve("text.log"));

        assertThat(fromMarkdown.succeeded().out())
                .isNotEmpty()
                .isEqualTo(fromText.succeeded().out());
    }
}

package org.parasift.text.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;

class MarkdownTextTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[World](https://example.org/world) | World",
                "* [Asia (south)](/asia_(south) \"Asia\") and [Africa](/africa) | * Asia (south) and Africa",
                "[![A tank near Goma](t.jpg)](/goma) Rebels advance | A tank near Goma Rebels advance",
                "## What we know | What we know",
                "###### Small print | Small print",
                "####### Seven | ####### Seven",
                "He called it **a _grave_ mistake**. | He called it a grave mistake.",
                "*By our staff.* It *began* in *May, **not** June* | By our staff. It began in May, not June",
                "* an *item* of a list* | * an item of a list*",
                "It cost 5 euros!* | It cost 5 euros!*",
                "'*He left.*' she said | 'He left.' she said",
                "5 *3 and a * b, 10*20 | 5 *3 and a * b, 10*20",
                "1\\. A truce \\(so far\\) | 1. A truce (so far)",
                "from \\~5 to C:\\ and C:\\news | from ~5 to C:\\ and C:\\news",
                "![](https://example.org/dot.gif) | ![](https://example.org/dot.gif)",
                "[sic] he said (twice) | [sic] he said (twice)",
                "1] *first* | 1] first",
                "x_name, snake_case_name, 5 * 3 | x_name, snake_case_name, 5 * 3",
                "#sanctions are back | #sanctions are back",
                "[never closed](https://example.org | [never closed](https://example.org",
                "'' | ''"
            })
    void removesSyntaxAndKeepsWords(String marked, String plain) {
        assertThat(MarkdownText.plain(marked)).isEqualTo(plain);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[World](/world)",
                "* [![A tank near Goma](t.jpg)](/goma) | [Africa](/africa_(all))",
                "12. **[Rebels advance](/goma)**",
                "#### [Home](/) > [World](/world)",
                "[ ](https://example.org)"
            })
    void detectsLinesOfLinks(String line) {
        assertThat(MarkdownText.isLinks(line)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "He told [Reuters](/r) so.",
                "Read [this](/a)",
                "[sic] (twice)",
                "World",
                "[never closed](https://example.org",
                "3] [x](/y) z",
                "one](/two)",
                "[Rebels](/r) 12",
                "[Rebels](/r) [sic]",
                ""
            })
    void linesWithOtherWords(String line) {
        assertThat(MarkdownText.isLinks(line)).isFalse();
    }

    @Test
    void mainHeadings() {
        assertThat(List.of("# Rebels advance", "## More", "#tag", "Rebels # 1").stream()
                        .filter(MarkdownText::isMainHeading))
                .containsExactly("# Rebels advance");
    }

    @Test
    void paragraphsKeepTheirNumbersAndBlocks() {
        Article article = ParagraphSplitter.split("a", "# Title\n\n[Menu](/menu)\nStory _goes_ on.\n");
        Article plain = MarkdownText.plain(article);
        assertThat(plain.text()).isEqualTo("Title\nMenu\nStory goes on.");
        assertThat(plain.paragraphs().stream().map(plain::text)).containsExactly("Title", "Menu", "Story goes on.");
        assertThat(plain.paragraphs().stream().map(Paragraph::block))
                .isEqualTo(article.paragraphs().stream().map(Paragraph::block).toList());
    }

    @Test
    void plainArticleIsReturnedUnchanged() {
        for (String prose : List.of("Prose.", "Prose [of a kind], 3 * 4.")) {
            Article article = Article.of("a", List.of("A title", prose));
            assertThat(MarkdownText.plain(article)).isSameAs(article);
        }
    }

    /** Anything longer is ordinary text in parentheses. */
    @Test
    void linkTargetsAreLimitedTo4000Chars() {
        String longest = "[a](" + "x".repeat(4000) + ")";
        assertThat(MarkdownText.plain(longest)).isEqualTo("a");
        assertThat(MarkdownText.isLinks(longest)).isTrue();
        String longer = "[a](" + "x".repeat(4001) + ")";
        assertThat(MarkdownText.plain(longer)).isEqualTo(longer);
        assertThat(MarkdownText.isLinks(longer)).isFalse();
    }

    @Test
    void handlesManyOpenBrackets() {
        String line = "[".repeat(200_000) + "](x)".repeat(200_000);
        assertThat(MarkdownText.plain(line)).isEqualTo(line);
        String open = "[a](".repeat(200_000);
        assertThat(MarkdownText.plain(open)).isEqualTo(open);
    }
}

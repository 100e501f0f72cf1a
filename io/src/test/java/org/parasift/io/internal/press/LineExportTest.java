package org.parasift.io.internal.press;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.io.internal.press.article.PressArticle;
import org.parasift.io.internal.word.WordParagraph;

/** Tests the exports that are laid out in lines, both as text and as the paragraphs of a Word or RTF file. */
class LineExportTest {
    private static final String TALKS = "Talks resume | The Courier | 2031-03-04 | ";
    private static final String FACTIVA = "Talks resume␊␊9 words␊4 March 2031␊The Courier␊Copyright 2031␊␊One.␊"
            + "Document COURIE0020310304er3400001␊";
    private static final String NEXIS_UNI =
            "Talks resume␊The Courier␊March 4, 2031␊Copyright 2031␊Length: 9 words␊Body␊One.␊End of Document␊";
    private static final String PROQUEST = "═␊Talks resume␊Full text: One.␊Publication title: The Courier␊"
            + "Publication date: Mar 4, 2031␊ProQuest document ID: 17␊";
    private static final String NOTE = "The envoys of both countries met in Geneva to discuss a lasting ceasefire.␊";

    private final List<String> warnings = new ArrayList<>();

    static List<String> layouts() throws IOException {
        try (InputStream in = LineExportTest.class.getResourceAsStream("/org/parasift/io/press-layouts.txt")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void everyFormatGivesTheSameArticles(String row) {
        String[] sides = row.split(" => ", -1);
        String expected = sides[1].contains(" | ") ? sides[1] : TALKS + sides[1];
        assertArticles((sides[0] + "␊␊").repeat(3), expected, expected, expected);
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Search Summary␊Company␊Courier Inc.␊Results Found␊2",
                "Search Summary␊ Text|truce|␊ Timestamp|2 April 2031 9:15|",
                "Riepilogo␊Testo␉tregua␊Ora␉2 aprile 2031 9:15",
                "Page 9 of 9 © 2031 Factiva, Inc. All rights reserved."
            })
    void factivasContentsAndSummaryAreNotArticles(String summary) {
        assertArticles("•␉Will talks resume?␊␊" + FACTIVA + FACTIVA + summary, TALKS + "One.", TALKS + "One.");
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Global View␊⚑Talks resume␊␊Ann Writer|Talks resume",
                "⚑Exclusive␊Talks resume␊␊By Ann Writer|Exclusive Talks resume",
                "⚑Five Lives. Five Countries.␊␊Envoys Hopeful␊|Five Lives. Five Countries. Envoys Hopeful",
                "International News␊⚑Truce Holds␊By Ann Writer|Truce Holds"
            })
    void factivasHeadlineBeginsAtItsBookmark(String header, String title) {
        assertThat(word(FACTIVA.replace("Talks resume␊", header)))
                .containsExactly(TALKS.replace("Talks resume", title) + "One.");
    }

    @Test
    void notesAfterTheLastArticleAreARecord() {
        assertArticles(FACTIVA + "Check this", TALKS + "One.", " |  |  | Check this");
    }

    @Test
    void theExportsOfSeveralDatabasesMayBeJoined() {
        String expected = TALKS + "One.";
        assertArticles(FACTIVA + NEXIS_UNI + PROQUEST + PROQUEST, expected, expected, expected, expected);
    }

    @Test
    void aProQuestNumberInAStoryDoesNotHideTheOtherArticles() {
        String quoting = FACTIVA.replace("One.", "One.␊ProQuest document ID: 17");
        assertThat(word(quoting + FACTIVA + FACTIVA)).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {FACTIVA, NEXIS_UNI, PROQUEST})
    void proseOnACoverPageIsKeptOrReported(String article) {
        String export = NOTE + "␊" + article + article;
        assertThat(text(export, "\n")).startsWith(TALKS + NOTE.replace("␊", "/One."));
        assertThat(warnings).isEmpty();
        assertThat(word(export)).containsExactly(TALKS + "One.", TALKS + "One.");
        assertThat(warnings).singleElement().asString().contains("text outside the articles");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                NOTE + NOTE + NOTE + FACTIVA,
                NOTE + "Documento 1 de 2␊" + NOTE + "Documento 2 de 2␊" + NOTE,
                NOTE
                        + "Documento 1 de 2␊Ministerio␊3 de marzo de 2031␊Uno.␊Documento 2 de 2␊Embajada␊4 de marzo de 2031␊Dos.",
                "Document 1 of 2␊A letter␊March 3, 2031␊Dear Sir,␊One.␊Document 2 of 2␊A reply␊March 4, 2031␊Two.",
                NOTE + "ProQuest document ID: 17",
                NOTE + "Load-Date: March 9, 2031"
            })
    void aStoryThatQuotesAnExportIsNotSplitButReported(String story) {
        assertThat(text(story, "\n")).isEmpty();
        assertThat(word(story)).isEmpty();
        assertThat(warnings).hasSize(2).allMatch(warning -> warning.contains("resembles a press export"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "One.␊═␊Two.␊═␊End of document",
                "One.␊End of Document␊Two.",
                "My essay␊A. Writer␊March 4, 2031␊Length: 500 words␊Body␊The document ends.",
                "Annual report␊Acme␊March 4, 2031␊Copyright 2031␊One.␊End of document",
                "Market␊12 killed␊3 March 2031␊A bomb exploded.␊© Wire␊Road␊7 wounded␊5 March 2031␊A bus was hit.␊© Wire",
                "Why␊9 words␊3 March 2031␊© A. Writer␊One.␊How␊8 words␊4 March 2031␊© A. Writer␊The document ends.",
                "Memo␊The Embassy␊March 4, 2031␊Section: Political␊One.␊End of document",
                "Reading list␊═␊Sources␊One.␊URL: https://example.org/docview/17␊Full text: at the library"
            })
    void anOrdinaryTextIsNotAnExport(String text) {
        assertArticles(text);
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1. The envoy denied the report.",
                "I downloaded these from ProQuest in May.",
                "The photos marked © are not ours.",
                "Note: the toll rose to 45.",
                "check all of these figures against the census"
            })
    void aShortNoteOnACoverPageIsKeptOrReported(String note) {
        String export = note + "␊␊" + PROQUEST + PROQUEST;
        assertThat(text(export, "\n")).startsWith(TALKS + note + "/One.");
        assertThat(word(export)).containsExactly(TALKS + "One.", TALKS + "One.");
        assertThat(warnings).singleElement().asString().contains("text outside the articles");
    }

    @Test
    void aSentenceBelowFactivasSummaryIsKeptOrReported() {
        String export = FACTIVA + FACTIVA + "Search Summary␊Text|truce␊Twelve left the talks.";
        assertThat(text(export, "\n")).endsWith(TALKS + "One./Twelve left the talks.");
        assertThat(word(export)).containsExactly(TALKS + "One.", TALKS + "One.");
        assertThat(warnings).singleElement().asString().contains("text outside the articles");
    }

    @Test
    void aSentenceOnFactivasOwnPageIsReported() {
        String page = "<p>Twelve left the talks.</p><div id='contentLeft'><div class='article enArticle'>"
                + "<div id='hd'>Talks resume</div><p class='articleParagraph'>One.</p></div></div>";
        assertThat(PressExports.inHtml(page, warnings::add)).hasSize(1);
        assertThat(warnings).singleElement().asString().contains("text outside the articles");
    }

    @Test
    void memosKeepTheirHeaders() {
        String memos = "Memo␊The Embassy␊March 4, 2031␊One.␊End of document␊".repeat(2);
        assertThat(text(memos, "\n")).hasSize(2).allMatch(memo -> memo.contains("Memo/The Embassy/March 4, 2031/One."));
        assertThat(word(memos)).isEmpty();
    }

    @Test
    void numberedSentencesAreNotAListOfResults() {
        List<WordParagraph> file = Stream.of("Case number: 17", "Documents (1)", "1. The envoy denied the report.")
                .map(line -> new WordParagraph(line, List.of(), false, List.of()))
                .toList();
        assertThat(PressExports.isResultList(file)).isFalse();
    }

    @Test
    void markersWithoutHeadersSplitOnlyText() {
        String export = "One.␊End of Document␊Two.␊End of Document";
        assertThat(text(export, "\n")).hasSize(2);
        assertThat(word(export)).isEmpty();
        assertThat(warnings).singleElement().asString().contains("resembles a press export");
    }

    @Test
    void onlyTheHtmlOfABodyIsConverted() {
        String article = decode(PROQUEST);
        assertThat(PressExports.withoutHtml(article.replace("One.", "<p>One.</p>")))
                .isEqualTo(article);
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void anyOrderOfLinesGivesPiecesThatAddUp() throws IOException {
        List<String> lines = Stream.of(
                        String.join("␊", layouts()).replaceAll(" => [^␊]*", "").split("␊", -1))
                .toList();
        for (int seed = 0; seed < 300 * Integer.getInteger("parasift.caseFactor", 1); seed++) {
            Random random = new Random(seed);
            StringBuilder export = new StringBuilder();
            for (int runs = 1 + random.nextInt(8); runs > 0; runs--) {
                int start = random.nextInt(lines.size());
                lines.subList(start, Math.min(lines.size(), start + 1 + random.nextInt(12)))
                        .forEach(line -> export.append(line).append('␊'));
            }
            Assertions.assertDoesNotThrow(() -> text(export.toString(), "\n"), "seed " + seed);
            Assertions.assertDoesNotThrow(() -> word(export.toString()), "seed " + seed);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Body␊",
                "Document 1 of 2␊",
                "9 words␊4 March 2031␊© 2031␊",
                "ProQuest ID: 1␊",
                "/docview/",
                "A: b␊"
            })
    @Tag("slow")
    @Tag("ci")
    void repeatedMarkersTakeLinearTime(String marker) {
        String export = PROQUEST.replace("One.", "https://" + marker.repeat(20_000) + " One.");
        Assertions.assertTimeoutPreemptively(Duration.ofSeconds(30), () -> word(export));
    }

    private void assertArticles(String export, String... expected) {
        assertThat(text(export, "\n")).as("text").containsExactly(expected);
        assertThat(text(export, "\r\n")).as("CRLF").containsExactly(expected);
        assertThat(word(export)).as("Word").containsExactly(expected);
    }

    /** Returns the articles of a text with their bodies, and checks that they add up to it. */
    private List<String> text(String export, String lineEnd) {
        String text = decode(export).replace("\n", lineEnd);
        List<PressArticle> articles = PressExports.inText(text, warnings::add);
        if (!articles.isEmpty()) {
            assertThat(articles.stream().map(PressArticle::text).collect(Collectors.joining()))
                    .isEqualTo(text);
        }
        return articles.stream().map(article -> shown(article, body(article))).toList();
    }

    private static String body(PressArticle article) {
        return PressExports.bodyIn(article.text()).stream()
                .map(range -> article.text().substring(range.start(), range.end()))
                .collect(Collectors.joining("\n"));
    }

    /** Returns the articles of a Word file. A flag marks the paragraph with Factiva's bookmark. */
    private List<String> word(String export) {
        List<WordParagraph> paragraphs = decode(export)
                .lines()
                .map(line -> new WordParagraph(
                        line.replace("⚑", "").strip(),
                        line.contains("⚑") ? List.of("toc0") : List.of(),
                        false,
                        List.of()))
                .toList();
        return PressExports.inWord(paragraphs, warnings::add).stream()
                .map(article -> shown(article, article.text()))
                .toList();
    }

    private static String decode(String export) {
        return export.replace('␊', '\n')
                .replace('⍽', '\u00A0')
                .replace('␉', '\t')
                .replace("═", "_".repeat(60));
    }

    private static String shown(PressArticle article, String body) {
        return String.join(
                " | ",
                article.title(),
                article.source(),
                article.date(),
                body.strip().replaceAll("\n+", "/"));
    }
}

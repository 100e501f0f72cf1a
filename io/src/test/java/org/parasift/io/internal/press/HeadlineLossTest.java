package org.parasift.io.internal.press;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.io.internal.press.article.PressArticle;
import org.parasift.io.internal.word.WordParagraph;

/** Tests that both lines of a headline are in the title or protected in the text, for every pair of awkward lines. */
@Tag("slow")
@Tag("ci")
class HeadlineLossTest {
    private static final List<String> LINES = List.of(
            "Envoys hope for a lasting truce",
            "Truce Holds",
            "UKRAINE",
            "Exclusive",
            "By Land and Sea",
            "By Friday, Envoys Expect a Deal",
            "Remembering September 11, 2001",
            "SYRIA: New Hope",
            "Who Will Pay?",
            "Talks resume in the U.S.",
            "Army frees two reporters",
            "12 killed",
            "3. Weltkrieg droht",
            "The war is over.",
            "By The Numbers",
            "Copyright Row Splits EU",
            "UPDATE: Toll Rises",
            "Foreign Money",
            "停火");

    private static final String FACTIVA =
            "9 words␊4 March 2031␊The Courier␊Copyright 2031␊␊One.␊Document COURIE0020310304er3400001␊␊";
    private static final String NEXIS_UNI = "The Courier␊March 4, 2031␊Length: 9 words␊Body␊One.␊End of Document␊␊";
    private static final String NEXIS_START = "1 of 2 DOCUMENTS␊␊The Courier␊␊March 4, 2031␊␊";
    private static final String NEXIS_END = "LENGTH: 9 words␊␊One.␊␊LOAD-DATE: March 9, 2031␊␊";
    private static final String PROQUEST =
            "https://example.org/docview/17␊␊Full text: One.␊␊Publication title: The Courier␊␊"
                    + "Publication date: Mar 4, 2031␊␊ProQuest document ID: 17␊␊";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%s␊%s␊␊" + FACTIVA,
                "World␊%s␊%s␊␊Ann Writer␊" + FACTIVA,
                "%s␊%s␊By Ann Writer␊" + FACTIVA,
                "%s␊␊%s␊By Ann Writer␊" + FACTIVA,
                "%s␊%s␊" + FACTIVA,
                "%s␊%s␊" + NEXIS_UNI,
                "%s␊␊%s␊␊" + NEXIS_UNI,
                NEXIS_START + "%s␊%s␊␊" + NEXIS_END,
                NEXIS_START + "%s␊␊%s␊␊" + NEXIS_END,
                NEXIS_START + "HEADLINE: %s␊%s␊␊" + NEXIS_END,
                "═␊%s␊%s␊␊" + PROQUEST,
                "═␊%s␊␊%s␊␊" + PROQUEST
            })
    void linesLoseNoHeadline(String layout) {
        String text = layout.replace("␊", "\n").replace("═", ProQuestSections.RULE);
        assertThat(losses(text, HeadlineLossTest::inWord)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
        <div class="article enArticle"><div id="hd">%s</div><div>%s</div><div>9 words</div>
        <div>4 March 2031</div><div>The Courier</div><p class="articleParagraph">One.</p></div>""", """
        <article><header><b class="DocPublicationName">The Courier</b><p class="titreArticleVisu">%s</p><p>%s</p></header>
        <p>One.</p></article>""", """
        <article><header><b class="DocPublicationName">The Courier</b>
        <div class="titreArticle"><p>%s</p><p class="titreArticleVisu">%s</p></div></header><p>One.</p></article>""", """
        <!-- <DOCFULL> --><div><p class=c1>1 of 2 DOCUMENTS</p></div><div><p class=c1>The Courier</p></div>
        <div><p class=c1>March 4, 2031</p></div><div><p>%s</p></div><div><p>%s</p></div>
        <div><p><b>LENGTH: </b>9 words</p></div><div><p>One.</p></div><!-- </DOCFULL> -->"""})
    void htmlLosesNoHeadline(String layout) {
        assertThat(losses(layout, html -> PressExports.inHtml(html, warning -> {})))
                .isEmpty();
    }

    private static List<String> losses(String layout, Function<String, List<PressArticle>> reader) {
        List<String> losses = new ArrayList<>();
        for (String first : LINES) {
            for (String second : LINES) {
                List<PressArticle> articles =
                        reader.apply(layout.formatted(first, second).repeat(2));
                if (articles.size() != 2
                        || !articles.stream().allMatch(one -> keeps(one, first) && keeps(one, second))) {
                    losses.add(first + " / " + second);
                }
            }
        }
        return losses;
    }

    private static boolean keeps(PressArticle article, String line) {
        return article.title().contains(line)
                || (article.subheadings().contains(line) && article.text().contains(line));
    }

    private static List<PressArticle> inWord(String text) {
        List<WordParagraph> paragraphs = text.lines()
                .map(line -> new WordParagraph(line, List.of(), false, List.of()))
                .toList();
        return PressExports.inWord(paragraphs, warning -> {});
    }
}

package org.parasift.io.internal.press;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.io.internal.press.article.OmittedLines;
import org.parasift.io.internal.press.article.PressArticle;

class PressExportsTest {
    private static final String TALKS = "Talks resume | The Courier | 2031-03-04 | ";
    private static final String RULE = "_".repeat(60) + "\n\n";
    private static final String NOTE =
            "<p>The envoys of both countries met in Geneva to discuss a lasting ceasefire.</p>";

    private final List<String> warnings = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        en   | 1,200 words | 4 March 2031 | 09:30 AM   | Document | 2031-03-04
        de   | 1999 Wörter | 4 März 2031  | ''         | Dokument | 2031-03-04
        zhcn | 1200 字     | 2031年3月4日 | 09:30      | 文件     | 2031-03-04
        ko   | 1200 단어   | 2031년 3월 4일 | 오전 09:30 | 문서   | 2031-03-04
        fi   | 12 sanaa    | 4 maaliskuuta 2031 | ''   | Asiakirja | 4 maaliskuuta 2031
        """)
    void factivaIsReadInAnyLanguage(
            String language, String words, String date, String time, String label, String read) {
        String article = """
                <div class="article %sArticle"><p><div>World</div><div id="hd"><b>Talks resume</b></div>
                <div class="author">A. Writer</div><div>%s</div><div>%s</div><div>%s</div><div>The Courier</div>
                <div>COURIE</div><div>© 2031</div></p><p class="articleParagraph">双方<b>会谈</b>结束。</p>
                <p class="articleParagraph"><pre>Yes 12\nNo 3</pre></p><p>The envoys leave.</p>
                <p>Courier Inc.</p><p>%s COURIE0020310304er3400001</p></div>
                """.formatted(language, words, date, time, label);
        String expected = "Talks resume | The Courier | " + read + " | 双方会谈结束。/Yes 12/No 3/The envoys leave.";
        assertThat(html("<p>Results</p>" + article + article + "<p>Search summary</p>"))
                .containsExactly(expected, expected);
    }

    @Test
    void factivasIndexFieldsAreLeftOut() {
        String rows = """
                HD Talks resume
                PD 4 March 2031
                SN The Courier
                LP <p class="articleParagraph">One.</p>
                TD <p class="articleParagraph">Two.</p>
                NS gdip : Diplomacy
                """.replaceAll("(?m)^(\\w+) (.*)", "<tr><td class=index><b>$1</b>&nbsp;<td>$2");
        assertThat(html("<div class='article enArticle'><table>" + rows + "</table></div>"))
                .containsExactly(TALKS + "One./Two.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<div class='article mainArticle'><p class='articleParagraph'>One.</p></div>",
                "<article><p>Parsers look for DocPublicationName, DOC_ID_0_0 and <DOCFULL>.</p></article>"
            })
    void anOrdinaryPageIsNotAnExport(String page) {
        assertThat(html(page)).isEmpty();
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<a name='DOC_ID_0_0'></a><p>The Courier<p>March 4, 2031<p>Talks resume<p>One.",
                NOTE + NOTE + NOTE
                        + "<a name='DOC_ID_0_0'></a><p>1 of 1 DOCUMENT<p>The Courier<p>March 4, 2031<p>Talks<p>One.",
                "<p>Talks<p>The Courier<p>March 4, 2031<p>Body<p>One.<p>Load-Date: 2031<p>End of Document" + NOTE
            })
    void aPageThatQuotesAnExportIsNotSplitButReported(String page) {
        assertThat(html(page)).isEmpty();
        assertThat(warnings).singleElement().asString().contains("resembles a press export");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<a name='DOC_ID_0_0'></a><p>1 of 2 DOCUMENTS<p>The Courier<p>March 4, 2031<p>Talks resume<p>One.",
                "<div class='article enArticle'><div id=hd>Talks</div><p class=articleParagraph>One.</p></div>",
                "<article><header><b class=DocPublicationName>The Courier</b></header><p>One.</article>"
            })
    void proseOutsideTheArticlesIsReported(String article) {
        assertThat(html(article + article)).hasSize(2);
        assertThat(warnings).isEmpty();
        assertThat(html(NOTE + article + article)).hasSize(2);
        assertThat(warnings).singleElement().asString().contains("text outside the articles");
    }

    @Test
    void proQuestsHtmlIsReadAsItsText() {
        String article = """
                <div><a name="DocID_MSTAR_17"></a><p>Talks resume</p><p><b>The Courier</b> [Leith]. 4 Mar 2031.</p>
                <p><a href="https://example.org/docview/17">ProQuest document link</a></p>
                <p><strong>Abstract: </strong>None available.</p><p><strong>Full text: </strong></p>
                <div><a href="#">Enlarge this image.</a></div><p>One.</p><p>Answer: Two.</p>
                <p><strong>Subject: </strong>Diplomacy</p><p><strong>Publication title: </strong>The Courier; Leith</p>
                <p><strong>Publication date: </strong>Mar 4, 2031</p><p><strong>ProQuest document ID: </strong>17</p></div>
                """;
        String expected = TALKS + "One./Answer: Two.";
        assertThat(html(article + article + "<p>Database copyright © 2031 ProQuest LLC. All rights reserved.</p>"))
                .containsExactly(expected, expected);
        assertThat(warnings).isEmpty();
    }

    /** Each block starts with the class of its first span: 2 is plain, 6 a headline and 7 a label. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        6Talks resume/7LÄNGE: ~9 Wörter/2One.                        | Talks resume | One.
        6Talks resume/7长度：~9 字/2双方~会谈~结束。                 | Talks resume | 双方会谈结束。
        6SYRIA: ~talks/7LENGTH: ~9 words/2CAIRO: ~Terror~ism fell.   | SYRIA: talks | CAIRO: Terrorism fell.
        7LENGTH: ~9 words/2One./2Two.                                | ''           | One./Two.
        2Only this.                                                  | ''           | Only this.
        6Talks/7HIGHLIGHT: ~Lead./2One./7GRAFIK: ~A map.             | Talks        | Lead./One./A map.
        6Talks/7LENGTH: ~9 words/7Question: ~Why now?                | Talks        | Question: Why now?
        """)
    void nexisFieldsAreToldFromTheStoryByTheirFormat(String blocks, String title, String text) {
        String article = "<A NAME=\"DOC_ID_0_0\"></A><!-- <DOC NUMBER=1><DOCFULL> -->"
                + nexis("c1", "2Dokument 1 von 2/2The Courier/24. März 2031/2Ausgabe 2")
                + nexis("c5", blocks + "/7UPDATE: ~5. März 2031/7SPRACHE: ~GERMAN")
                + nexis("c1", "2Alle Rechte vorbehalten") + "<!-- </DOCFULL></DOC> -->";
        String page = "<p>1. Talks resume, The Courier</p>" + article + article;
        String expected = title + " | The Courier | 2031-03-04 | " + text;
        assertThat(html(page)).containsExactly(expected, expected);
        assertThat(html(page.replaceAll("<!--.*?-->", ""))).containsExactly(expected, expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
        <article><header><span class="DocPublicationName">The Courier, no. 812</span>
        <span class="DocHeader">Monde, mardi 4 mars 2031, p. 3</span><p>DIPLOMATIE</p>
        <p class="titreArticleVisu">Talks resume</p><div>A. Writer</div><p>The lead.</p></header>
        <section><p>One.</p></section><aside><b>Note(s) : </b></aside><footer>© 2031</footer></article>""", """
        <table><tr><td><span class="DocPublicationName">The Courier</span><br><span class="DocHeader">mardi</span>
        <span class="DocHeader">4 mars 2031</span><p><span class="TitreArticleVisu">Talks resume</span></p>
        The lead.<p>One.</p>© 2031 The Courier<table><tr><td>news·20310304</table></table>"""})
    void europresseIsReadInBothLayouts(String article) {
        assertThat(html(article + article)).containsExactly(TALKS + "The lead./One.", TALKS + "The lead./One.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "      1 of 2 DOCUMENTS␊␊      The Courier␊␊      March 4, 2031␊      Edition 1␊␊Talks␊resume␊␊LENGTH: 9 words␊␊One.␊",
                "Dokument 1 von 2␊The Courier␊4. März 2031␊Talks resume␊LÄNGE: 9 Wörter␊One.␊",
                "Talks resume␊The Courier␊March 4, 2031␊Copyright 2031␊Body␊One.␊End of Document␊",
                "World␊Talks resume␊By Alexandra Writer␊9 words␊4 March 2031␊The Courier␊One.␊Document COURIE0020310304er3400001␊",
                "Talks resume␊9 字␊2031年3月4日␊09:30␊The Courier␊One.␊文件 COURIE0020310304er3400001␊",
                "HD\tTalks resume␊PD\t4 March 2031␊SN\tThe Courier␊LP␊One.␊AN\tDocument COURIE0020310304er3400001␊",
                "_Document 1 of 2␊␊Talks resume␊␊Full text: One.␊␊Publication title: The Courier; Leith␊␊Publication date: Mar 4, 2031␊",
                "_Talks resume␊␊Autor: A. Writer␊␊Publikation: The Courier ; Leith [Leith]. 04 Mar 2031: 3.␊␊ProQuest-Dokument-ID: 17␊",
                "_Talks resume␊Volltext: Am 1. Mai 2030 begann es.␊Titel der Publikation: The Courier; Leith␊Publikationsdatum: Mar 4, 2031␊ProQuest-ID: 17␊",
                "_Talks resume␊Tiivistelmä: Since 2030 they talk.␊Tiedot: The Courier [Leith] 04 Mar 2031␊ProQuest-ID: 17␊",
                "_Talks resume␊␊出版物信息： The Courier [Leith] 04 Mar 2031␊␊https://example.org/docview/17␊␊全文： 会谈结束。␊"
            })
    void aTextExportGainsFieldsAndKeepsEveryCharacter(String article) {
        for (String lineEnd : List.of("\n", "\r\n")) {
            String text = ("Cover␊␊" + article + article).replace("_", RULE).replaceAll("[␊\n]", lineEnd);
            List<PressArticle> articles = PressExports.inText(text, warnings::add);
            assertThat(articles)
                    .hasSize(2)
                    .allSatisfy(read -> assertThat(shown(read)).startsWith(TALKS));
            assertThat(articles.get(0).text() + articles.get(1).text()).isEqualTo(text);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"l'ONU.", "2031.", "la paix ?", "la paix…", "« la paix. »"})
    void aLeadMayHaveAnyFinalPunctuation(String end) {
        String lead =
                "Les émissaires des deux pays se sont retrouvés lundi à Genève pour parler une fois encore de " + end;
        assertThat(html("<article><header><b class=DocPublicationName>A</b><p>" + lead + "</header><p>One."))
                .containsExactly(" | A |  | " + lead + "/One.");
    }

    @Test
    void proQuestsOtherSectionsAreNotArticles() {
        String text = RULE + "Contents\n1. Talks resume\n" + RULE + "Talks resume\nProQuest document ID: 17\n" + RULE
                + "Bibliography\nTalks resume. Retrieved from https://example.org/docview/17\n" + RULE
                + "Contact ProQuest\n";
        assertThat(PressExports.inText(text, warnings::add))
                .containsExactly(new PressArticle("Talks resume", "", "", text, "", Set.of(), OmittedLines.NONE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"<BR>", "/1"})
    void nexisMayHaveTheCopyrightFirstAndTheHeadlineInAField(String separator) {
        String source = String.join(separator, "Copyright 2031 Acme", "All Rights Reserved", "The Courier");
        String article = "<!-- <DOCFULL> -->" + nexis("centre", "11 of 2 DOCUMENTS/1" + source + "/1March 4, 2031")
                + nexis("left", "3LENGTH: ~9 words/3HEADLINE: ~Talks<BR>resume/3BODY: ~One.") + "<!-- </DOCFULL> -->";
        assertThat(html(article + article)).containsExactly(TALKS + "One.", TALKS + "One.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
        <div class="article enArticle"><div id="hd">Talks resume</div><div>Envoys want peace</div><div>9 words</div>
        <div>4 March 2031</div><div>The Courier</div><p class="articleParagraph">One.</p></div>""", """
        <article><header><b class="DocPublicationName">The Courier</b><p class="titreArticleVisu">Talks resume</p>
        <p>Envoys want peace</p></header><p>One.</p></article>"""})
    void aSubheadingInHtmlIsKept(String article) {
        assertThat(html(article)).singleElement().asString().contains("Talks resume", "Envoys want peace");
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
        <div class="article enArticle"><div>World</div><div id="hd">Talks resume</div><div>Envoys Hopeful</div>
        <div class="author">A. Writer</div><div>Special to The Courier</div><div>9 words</div>
        <div>4 March 2031</div><div>The Courier</div><p class="articleParagraph">One.</p></div>""", """
        <article><header><b class="DocPublicationName">The Courier</b><b class="DocHeader">4 mars 2031</b><p>World</p>
        <div class="titreArticle"><p class="titreArticleVisu">Talks resume</p></div><p>Envoys Hopeful</p>
        <p>Par A. Writer</p></header><p>One.</p></article>"""})
    void aNameBelowTheHeadlineInHtmlBeginsTheText(String article) {
        assertThat(html(article)).containsExactly(TALKS + "Envoys Hopeful/One.");
    }

    private static String nexis(String alignment, String blocks) {
        return blocks.replaceAll(
                        "(\\d)([^/]*)/?", "<BR><DIV><P CLASS=" + alignment + "><SPAN CLASS=c$1>$2</SPAN></P></DIV>")
                .replace("~", "</SPAN><SPAN CLASS=c4>");
    }

    private List<String> html(String page) {
        return PressExports.inHtml(page, warnings::add).stream()
                .map(PressExportsTest::shown)
                .toList();
    }

    private static String shown(PressArticle article) {
        return String.join(
                " | ",
                article.title(),
                article.source(),
                article.date(),
                article.text().strip().replaceAll("\n+", "/"));
    }
}

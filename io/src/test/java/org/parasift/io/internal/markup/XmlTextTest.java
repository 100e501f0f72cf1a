package org.parasift.io.internal.markup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Paragraphs of XML files. A bar stands for a line end, two for an empty line between. */
class XmlTextTest {
    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            value = {
                "<TEI xmlns='http://www.tei-c.org/ns/1.0'><teiHeader><title>No</title></teiHeader><text><body><head>Talks</head>"
                        + "<p>The <hi rend='b'>envoys</hi> met.</p><p><s>One.</s> <s>Two.</s></p></body></text></TEI> =>"
                        + " Talks||The envoys met.||One. Two.",
                "<nitf><head><title>No</title></head><body><body.head><hl1>Talks</hl1></body.head><body.content><block><p>One</p>"
                        + "<p>Two</p></block></body.content></body></nitf> => Talks||One||Two",
                "<doc title='No'><main><head rend='h1'>Talks</head><p>One<lb/>Two</p><list><item>A</item><item>B</item></list></main>"
                        + "<comments><p>No</p></comments></doc> => Talks||One|Two||A||B",
                "<story><headline>Talks</headline><content>The envoys &amp; <i>others</i> met.</content></story> =>"
                        + " Talks||The envoys & others met.",
                "<doc><text>␊One.␊␊Two␊wrapped.␊</text></doc> => One.||Two|wrapped.",
                "<doc><text>One␊  wrapped.</text></doc> => One wrapped.",
                "<doc><text>They met.␊Subscribe now</text></doc> => They met.|Subscribe now",
                "<doc><p>They met.␊Then they left.</p></doc> => They met. Then they left.",
                "<doc><text>They met&#13;␊on Monday.</text></doc> => They met on Monday.",
                "<doc><p><del>14</del><add>19</add> of 47<xref>1</xref>, 12<note>12 more</note></p></doc> => 19 of 47[1], 12 12 more",
                "<a><![CDATA[Talks <go> on.]]></a> => Talks <go> on.",
            })
    void anArticleGivesItsParagraphs(String xml, String text) {
        assertThat(read("<?xml version='1.0'?>\n" + xml.replace('␊', '\n')))
                .extracting(XmlText.Article::id, XmlText.Article::text)
                .containsExactly(tuple("", text.replace('|', '\n') + "\n"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            value = {
                "<entry><content type='text'>To &lt;name&gt; &lt;/b&gt; &amp;amp;</content></entry> => To <name> </b> &amp;",
                "<entry><summary>To &lt;name&gt; &lt;/b&gt; &amp;amp;</summary></entry> => To <name> </b> &amp;",
                "<entry><summary>&lt;b&gt;One&lt;/b&gt; two</summary></entry> => One two",
                "<entry><title type='html'>A &amp;amp; B</title><summary type='html'>&lt;img src=a&gt;One</summary></entry>"
                        + " => A & B||One",
                "<entry><content type='html'>&lt;p&gt;Type &amp;lt;/p&amp;gt;&lt;p&gt;Two</content></entry> => Type </p>||Two",
                "<entry><content type='xhtml'><div>One<div>Two</div><script>no()</script><style/>Three</div></content></entry>"
                        + " => One||Two||Three",
                "<entry><content type='xhtml'><x:div><x:p>A <![CDATA[<b>]]></x:p><x:p>47<x:sup>1</x:sup></x:p></x:div>"
                        + "</content></entry> => A <b>||47¹",
                "<entry><content type='image/png'>iVBORw0KGgo=</content><summary>One</summary></entry> => One",
                "<item><description><![CDATA[It&#8217;s on␊ today]]></description></item> => It’s on today",
                "<item><description><![CDATA[<img src=a>Ask <name withheld> at <a@b.test> if x<y<o:p>]]></description></item>"
                        + " => Ask <name withheld> at <a@b.test> if x<y",
                "<item><description><p>One</p><script>no()</script></description></item> => One",
                "<item><description>One</description><c:encoded>&lt;img src=a/&gt;</c:encoded></item> => One",
                "<item><description>They met today.</description><c:encoded>&lt;p&gt;© AP</c:encoded></item> => They met today.",
                "<item><description>They met […]</description><c:encoded>They met.</c:encoded></item> => They met.",
            })
    void aFeedItemIsReadAsItsTypeDeclares(String item, String text) {
        assertThat(read("<feed>" + item.replace('␊', '\n') + "</feed>"))
                .extracting(XmlText.Article::text)
                .containsExactly(text.replace('|', '\n') + "\n");
    }

    @Test
    void aFileCutOffAnywhereInItsTextIsReported() {
        String xml = "<docs n='2'>\n<doc>One</doc><docs/><doc><![CDATA[Two]]></doc></docs>";
        for (String before : List.of("", xml)) {
            for (int end = xml.indexOf("ne"); end <= xml.length(); end++) {
                List<String> notices = new ArrayList<>();
                XmlText.of(before + xml.substring(0, end), notices::add);
                assertThat(notices).hasSize(end < xml.length() ? 1 : 0).allMatch(notice -> notice.contains("</docs>"));
            }
        }
    }

    @Test
    void severalArticlesStayApart() {
        assertThat(read("<news><article id='a1'><p>One</p></article><article><p>Two</p></article></news>"))
                .containsExactly(article("a1", "One\n", Map.of("id", "a1")), article("", "Two\n", Map.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"body", "article", "inhalt", "wortlaut"})
    void aRowKeepsItsFieldsOutOfTheText(String column) {
        String story = "The envoys of both countries met on Monday to discuss the terms of a lasting ceasefire.";
        String row = "<row lang='en'><index>0</index><title>Talks</title><url>http://a.test/1</url><" + column + ">"
                + story + "</" + column + "></row>";
        Map<String, String> fields = Map.of("lang", "en", "index", "0", "title", "Talks", "url", "http://a.test/1");
        XmlText.Article expected = article("", "Talks\n\n" + story + "\n", fields);
        assertThat(read("<data>" + row + "</data>")).containsExactly(expected);
        assertThat(read("<data>" + row + row + "</data>")).containsExactly(expected, expected);
    }

    @Test
    void columnsMayHaveAnyNameOrBeNamedInAnAttribute() {
        String row =
                "<row><field name='id'>7</field><comments>3</comments><head>Talks</head><field name='body'>They met.</field></row>";
        assertThat(read("<resultset>" + row + "</resultset>"))
                .containsExactly(
                        article("7", "Talks\n\nThey met.\n", Map.of("id", "7", "comments", "3", "head", "Talks")));
    }

    @Test
    void aSingleAtomEntryKeepsItsIdAndAuthor() {
        assertThat(
                        read(
                                "<feed><entry><id>urn:1</id><author><name>Desk</name><email>d@a.test</email></author>"
                                        + "<link href='http://a.test/1'/><category term='world'/><content>They met.</content></entry></feed>"))
                .containsExactly(article(
                        "urn:1",
                        "They met.\n",
                        Map.of(
                                "id",
                                "urn:1",
                                "author",
                                "Desk",
                                "author.email",
                                "d@a.test",
                                "link",
                                "http://a.test/1",
                                "category",
                                "world")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<article><title>T</title><text>%</text><text>%</text></article>",
                "<article><graf>%</graf><graf>%</graf></article>",
                "<report><title>T</title><abschnitt><p>%</p></abschnitt><abschnitt><p>%</p></abschnitt></report>",
                "<report><lead>%</lead><rest>%</rest></report>",
                "<doc><body><speech>%</speech><speech>%</speech></body></doc>",
                "<news><headline>T</headline><p>%</p><p>%</p></news>",
                "<newsItem><description>%</description><nitf><body><p>%</p></body></nitf></newsItem>",
            })
    void thePartsOfOneArticleStayTogether(String layout) {
        assertThat(read(layout.replace("%", "The envoys of both countries met on Monday.")))
                .hasSize(1);
    }

    /** A text may ask for any file of whoever reads it. */
    @Test
    void entitiesBringInNoFile(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("own.txt"), "secret");
        String type = "<!DOCTYPE doc [<!ENTITY own SYSTEM '" + file.toUri() + "'>]>";
        assertThat(read(type + "<doc><p>It says &own;.</p></doc>"))
                .singleElement()
                .satisfies(article -> assertThat(article.text()).isEqualTo("It says &own;.\n"));
    }

    @Test
    void whatHoldsNoArticlesIsNamed() {
        assertThatThrownBy(() -> read("<urlset><url/></urlset>"))
                .hasMessage("a sitemap (expected articles; see --from text)");
    }

    private static List<XmlText.Article> read(String xml) {
        return XmlText.of(xml, notice -> {});
    }

    private static XmlText.Article article(String id, String text, Map<String, String> fields) {
        return new XmlText.Article(id, text, fields, List.of());
    }
}

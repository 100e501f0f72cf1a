package org.parasift.io.internal.markup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
                "<a><![CDATA[Talks <go> on.]]></a> => Talks <go> on.",
            })
    void anArticleGivesItsParagraphs(String xml, String text) {
        assertThat(XmlText.of("<?xml version='1.0'?>\n" + xml.replace('␊', '\n')))
                .singleElement()
                .isEqualTo(new XmlText.Article("", text.replace('|', '\n') + "\n"));
    }

    @Test
    void severalArticlesStayApart() {
        assertThat(XmlText.of("<news><article id='a1'><p>One</p></article><article><p>Two</p></article></news>"))
                .containsExactly(new XmlText.Article("a1", "One\n"), new XmlText.Article("", "Two\n"));
    }

    /** A text may ask for any file of whoever reads it. */
    @Test
    void entitiesBringInNoFile(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("own.txt"), "secret");
        String type = "<!DOCTYPE doc [<!ENTITY own SYSTEM '" + file.toUri() + "'>]>";
        assertThat(XmlText.of(type + "<doc><p>It says &own;.</p></doc>"))
                .singleElement()
                .satisfies(article -> assertThat(article.text()).isEqualTo("It says &own;.\n"));
    }

    @Test
    void whatHoldsNoArticlesIsNamed() {
        assertThatThrownBy(() -> XmlText.of("<urlset><url/></urlset>"))
                .hasMessage("a sitemap (expected articles; see --from text)");
    }
}

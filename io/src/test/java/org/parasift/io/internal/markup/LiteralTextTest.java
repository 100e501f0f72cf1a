package org.parasift.io.internal.markup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Specifies what survives the conversion of a value with stray tags. ␊ is a line feed. */
class LiteralTextTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "| Pier | Ferries |␊|---|---|␊| North | 8:00<br>14:00 |␊␊Ask <desk@port.example> &amp; wait.",
                "Pier<br/>name | Ferries␊---|---␊North | 8:00",
                "Write `<br>` or `<b>bold</b>`.",
                "Example:␊␊```html␊<div>␊  <p>One</p>␊</div>␊```␊",
            })
    void tagsInMarkdownTablesAndCodeChangeNothing(String written) {
        String value = written.replace('␊', '\n');
        assertThat(HtmlText.ofValue(value)).isEqualTo(value);
        assertThat(EmbeddedHtml.inText(value)).isEqualTo(value);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "See <https://port.example/a?b=c> or <desk@port.example>.",
                "Dear <name of captain>,␊␊your <title of ship> is at <address>.␊It has <a few dents>.",
                "<Laughs> If x<y, then 2 < 3 </sarcasm>␊and so on.",
                "Remove the <script> and <textarea> elements.␊Then reload.",
                "# Piers␊␊- North␊  - Gate 1␊    1. Lane A",
                "| Pier | Ferries |␊|---|---|␊| North | 8:00<br>14:00 |",
                "```␊if (a<b && c) {␊\tgo();␊}␊```",
                "[Fares](https://port.example/?a=1&copy=2)",
            })
    void aStrayTagIsAllThatIsRemoved(String written) {
        String text = written.replace('␊', '\n');
        for (String stray : new String[] {"<br>", "<span></span>", "<div></div>", "<a name=top></a>"}) {
            assertThat(HtmlText.ofValue(text + "\n\n" + stray)).as(stray).isEqualTo(text + "\n");
            assertThat(HtmlText.ofValue(stray + "\n\n" + text + "\n\nEnd"))
                    .as(stray)
                    .isEqualTo(text + "\n\nEnd\n");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            quoteCharacter = '"',
            value = {
                "<p>Ask <desk@port.example> or <name>.</p> => Ask <desk@port.example> or <name>.",
                "<p>One<o:p></o:p><amp-img src=a><page-break/></p> => One",
                "One<br><img alt='a < b'><video controls>no</video><!-- <no> --> => One",
                "<p>One</p><section><script>cut(off => One",
                "One<p>Two</p><p>Three</p><p>Four</p><main><my-page></g><fig => One␊␊Two␊␊Three␊␊Four",
                "One<br><a href='https://port.exa => One",
                "<pre>```␊a &lt; b␊```</pre><p>One</p> => ```␊a < b␊```␊␊One",
                "``One,'' he said.<br>``Two`s<br>three`s.'' => ``One,'' he said.␊␊``Two`s␊␊three`s.''",
                "Home | News<br>One => Home | News␊␊One",
                "One \uFDD0<br>Two => One \uFDD0␊␊Two",
            })
    void htmlIsStillConverted(String value, String text) {
        assertThat(HtmlText.ofValue(value.replace('␊', '\n'))).isEqualTo(text.replace('␊', '\n') + "\n");
    }

    @Test
    void aTextFileThatIsNotConvertedKeepsItsBrackets() {
        String text = "One<br clear=all>Two <Laughs>";
        assertThat(EmbeddedHtml.inText(text)).isEqualTo(text);
    }
}

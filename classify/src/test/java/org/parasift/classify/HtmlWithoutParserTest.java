package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.text.ParagraphSplitter;

/** The tests of this module run without {@code parasift-io}. */
class HtmlWithoutParserTest {
    private final ParagraphClassifier classifier = ParagraphClassifier.builtIn().anyTopic();
    private final ArticleCleaner cleaner = ArticleCleaner.of(classifier).keepAtLeast(1);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<!DOCTYPE html><title>Talks</title>The talks resumed.",
                "<p>The talks resumed.</p>",
                "The <b>talks</b> resumed.<hr>Both sides attended.",
                "Type `ls` | <div>now</div>"
            })
    void htmlIsRefusedUnlessItIsPassedAsAnArticle(String html) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cleaner.clean(html))
                .withMessageContaining("ArticleIO.fromHtml");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> classifier.classifyText(html))
                .withMessageContaining("ArticleIO.fromHtml");

        assertThat(cleaner.clean(ParagraphSplitter.split("", html)).text()).isEqualTo(html);
        assertThat(classifier.classifyText(ParagraphSplitter.split("", html)).label())
                .isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<b>in Cairo</b>",
                "in <EM>Cairo</EM>",
                "in Cairo<br>",
                "in Cairo</i>",
                "in <a href=\"https://news.example/cairo\">Cairo</a>",
                "in <b>Cairo</b> (`</p>`)"
            })
    void aStrayInlineTagIsText(String place) {
        String story = HandSetPass.article("The delegations will meet again " + place + " next week, officials said.");

        assertThat(ArticleCleaner.builtIn()
                        .clean(story + "\n\nFollow us on Twitter")
                        .text()
                        .strip())
                .isEqualTo(story);
        assertThat(classifier.classifyText(place))
                .isEqualTo(classifier.classifyText(ParagraphSplitter.split("", place)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Growth was <2% and x<y, said <name withheld> <desk@news.example>.",
                "Close it with `</p>` or `<br>`.",
                "The page reads:\n```html\n<p>Hello</p>\n```\nThat is all.",
                "| Day | Hours |\n|---|---|\n| Monday | closed<br>all day |"
            })
    void bracketsAndMarkdownCodeAreText(String text) {
        assertThat(cleaner.clean(text).text()).isEqualTo(text);
        assertThat(classifier.classifyText(text)).isEqualTo(classifier.classifyText(ParagraphSplitter.split("", text)));
    }
}

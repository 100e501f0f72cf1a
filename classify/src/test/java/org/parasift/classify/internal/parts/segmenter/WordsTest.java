package org.parasift.classify.internal.parts.segmenter;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WordsTest {
    /** Each bar marks a gap at which a paragraph may start. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "they met in |Doha on |Monday",
                "he said.|The end",
                "he said. |\"We agree.\"|The end",
                "he said.|“We agree.”|The end",
                "Getty |Images|The talks",
                "AFP|The talks",
                "two |NGOs and the |U.S. |troops",
                "an anti-Nato march by |O'Neill",
                "see https://example.org/SomePage or |@SomeName",
                "see |[The Full Report](https://example.org/a) and |More",
                "news  |read more",
                "they met , and left",
                "会谈结束。|“好。”|双方同意。"
            })
    void findsTheGapsWhereAParagraphMayStart(String marked) {
        String text = marked.replace("|", "");
        Words words = new Words();
        words.open(text, 0, text.length());
        StringBuilder found = new StringBuilder(text);
        for (int word = words.size() - 1; word > 0; word--) {
            if (words.mayStartParagraph(word)) {
                found.insert(words.start(word), '|');
            }
        }
        assertThat(found.toString()).isEqualTo(marked);
    }
}

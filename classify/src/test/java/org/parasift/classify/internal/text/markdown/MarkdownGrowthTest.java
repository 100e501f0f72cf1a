package org.parasift.classify.internal.text.markdown;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads pathological input that is large enough for quadratic time to exceed the timeout, and recursion the stack. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MarkdownGrowthTest {
    private static final int SIZE = 1 << 20;

    /** The text is the first part repeated, then the second part repeated. */
    @ParameterizedTest(name = "{0} then {1}")
    @CsvSource(
            delimiterString = " then ",
            quoteCharacter = '´',
            value = {
                "[ then ]",
                "[ then ](/u)",
                "![ then ](/u)",
                "[ then [a](/u)",
                "[␊␊ then ](/u)␊␊",
                "[a]( then )",
                "[a](/u␠ then a",
                "[a](/u␠\" then ␊␊a",
                "[a](< then a",
                "[a](/u␠( then a",
                "[a]:␠/u␊ then [a]",
                "[a]:␠/u-␊ then a-␊",
                "[a]:␠/u␠'␊ then a␊",
                "* then a*",
                "*a␠ then a*␠",
                "*a␠ then a_␠",
                "a**b␠ then c*␠",
                "**␠ then _a␠_",
                "*[ then ](/u)*",
                "` then a`",
                "\\`` then a",
                "<a then <ab:-␊",
                "> then ␊>",
                "-␠ then a␊",
                "-␠>␠1.␠ then ␊",
                "1.␠ then ␊",
                "␠ then -␠a␊",
                "a| then ␊-|",
                "a|b␊-|-␊ then \\|",
                "a␊ then =␊",
                "a#␠ then ␊#␠#",
                "```a␊ then ~~~␊",
            })
    @Tag("slow")
    void repeatedSyntaxIsReadInSeconds(String first, String second) {
        assertThat(Markdown.read(repeated(first) + repeated(second)).blocks()).isNotEmpty();
    }

    private static String repeated(String unit) {
        return unit.replace('␊', '\n').replace('␠', ' ').repeat(SIZE / unit.length());
    }

    @Test
    void unmatchedBacktickRunsOfEveryLengthAreReadInSeconds() {
        StringBuilder text = new StringBuilder();
        for (int length = 1; length <= 5000; length++) {
            text.append('a').append("`".repeat(length));
        }
        assertThat(Markdown.read(text.toString()).inlines()).isEmpty();
    }

    @Test
    void containersNestAtMost32Deep() {
        String text = ">".repeat(34) + "a";
        assertThat(Outline.of(text, Markdown.read(text))).isEqualTo("quote ".repeat(32) + "paragraph: >>a");
    }

    @Test
    void parenthesesInADestinationNestAtMost32Deep() {
        assertThat(Markdown.read("[a](" + "(".repeat(32) + ")".repeat(33)).inlines())
                .hasSize(1);
        assertThat(Markdown.read("[a](" + "(".repeat(33) + ")".repeat(34)).inlines())
                .isEmpty();
    }

    @Test
    void cardHasALimitedLength() {
        String content = "a".repeat(Links.MAX_CARD_LENGTH - 3) + "\n\nb";
        assertThat(Markdown.read("[" + content + "](/u)").inlines()).hasSize(1);
        assertThat(Markdown.read("[a" + content + "](/u)").inlines()).isEmpty();
    }
}

package org.parasift.classify.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class PunctuationTest {
    private static final String ALPHABET = "ab    .。«„“”'‘’\"|\t*[";
    private static final Map<Integer, Pattern> KINDS = Map.of(
            Punctuation.TERMINATOR, Pattern.compile("[.。]"),
            Punctuation.OTHER_QUOTE, Pattern.compile("[«„]"),
            Punctuation.CURLY_DOUBLE_QUOTE, Pattern.compile("[“”]"),
            Punctuation.SINGLE_QUOTE, Pattern.compile("['‘]"),
            Punctuation.INLINE_SYNTAX, Pattern.compile("[*\\[]"),
            Punctuation.CELL_BORDER, Pattern.compile("[|\t]| {2}"));

    @Test
    void theFlagsOfARangeAreThoseThatASearchFinds() {
        for (int seed = 0; seed < 1000; seed++) {
            Random random = new Random(seed);
            StringBuilder text = new StringBuilder();
            random.ints(8, 0, ALPHABET.length()).forEach(i -> text.append(ALPHABET.charAt(i)));
            int expected = KINDS.entrySet().stream()
                    .filter(kind -> kind.getValue().matcher(text).region(1, 7).find())
                    .mapToInt(Map.Entry::getKey)
                    .sum();

            assertThat(Punctuation.in(text.toString().toCharArray(), 1, 7))
                    .as("seed %d", seed)
                    .isEqualTo(expected);
        }
    }

    @Test
    void theNextMarkIsFoundAtAnyOffsetOfARange() {
        for (int mark = 0; mark < 12; mark++) {
            char[] text = "a".repeat(12).toCharArray();
            text[mark] = '.';
            for (int from = 0; from <= text.length; from++) {
                for (int to = from; to <= text.length; to++) {
                    assertThat(Punctuation.next(text, from, to, Punctuation.TERMINATOR))
                            .isEqualTo(mark >= from && mark < to ? mark : to);
                }
            }
        }
    }
}

package org.parasift.token;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the block scanner's character classes. */
class ScanCodeTest {
    /** Checks each character's code and whether it starts a word after whitespace. */
    @ParameterizedTest
    @CsvSource(quoteCharacter = '\0', textBlock = """
            a,      letter
            é,      letter
            5,      digit
            _,      connector
            .,      other
            —,      blank
            !,      blank
            ©,      blank
            한,     hangul
            ש,     hebrew
            \u093F, mark
            \u093C, complex
            \u1112, complex
            漢,     complex
            ☔,     complex
            \u0301, complex
            \u066B, complex
            """)
    void codes(String character, String expected) {
        char c = character.charAt(0);
        long code = Characters.SCAN[c];
        assertThat((Characters.BMP[c] & Characters.COMPLEX) != 0).isEqualTo(expected.equals("complex"));
        assertThat(name(code)).isEqualTo(expected);
        boolean word = List.of("letter", "digit", "connector", "hangul").contains(expected);
        assertThat(ScanCode.isWord(code)).isEqualTo(word);
        assertThat(Characters.isWordAfterBlank(' ', c)).isEqualTo(word);
        assertThat(Characters.isWordAfterBlank(c, 'a')).isEqualTo(expected.equals("blank"));
    }

    private static String name(long code) {
        Map<Long, String> names = Map.of(
                ScanCode.LETTER, "letter",
                ScanCode.HANGUL, "hangul",
                ScanCode.HEBREW, "hebrew",
                ScanCode.MARK, "mark",
                ScanCode.DIGIT, "digit",
                ScanCode.CONNECTOR, "connector",
                ScanCode.BLANK, "blank",
                ScanCode.COMPLEX, "complex");
        return names.getOrDefault(code, "other");
    }

    @Test
    void everyCharThatNormalizingChangesNeedsTheFullRules() {
        List<Integer> changed = IntStream.range(0x80, 0x10000)
                .filter(c -> "aeou\u1100\uAC00".chars().anyMatch(before -> {
                    char[] text = {(char) before, (char) c, 'b'};
                    return Tokenizer.normalize(text, 0, 3) < 3;
                }))
                .boxed()
                .toList();
        assertThat(changed).contains(0xAD, 0x301, 0x1161, 0x200B);
        assertThat(changed).allMatch(c -> Characters.SCAN[c] == ScanCode.COMPLEX);
    }
}

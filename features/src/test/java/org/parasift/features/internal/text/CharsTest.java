package org.parasift.features.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CharsTest {
    @Test
    void agreesWithTheJdkOnEveryChar() {
        assertThat(IntStream.rangeClosed(0, Character.MAX_VALUE).filter(c -> !agrees((char) c)))
                .isEmpty();
    }

    private static boolean agrees(char c) {
        return Chars.isUpper(c) == Character.isUpperCase(c)
                && Chars.isLower(c) == Character.isLowerCase(c)
                && Chars.isLetter(c) == Character.isLetter(c)
                && Chars.isDigit(c) == Character.isDigit(c)
                && Chars.isLetterOrDigit(c) == Character.isLetterOrDigit(c)
                && Chars.isSpace(c) == (Character.isWhitespace(c) || Character.isSpaceChar(c));
    }
}

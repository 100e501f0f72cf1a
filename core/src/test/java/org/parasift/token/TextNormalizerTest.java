package org.parasift.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.text.Normalizer;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextNormalizerTest {
    private static final long SEED = Long.getLong("parasift.seed", 31);
    private static final int RUNS = Math.min(3000, Integer.getInteger("parasift.differential", 1_000_000) / 5);

    private static final String TEXT = "Élève d’été à Noël: Ángela Merkel visitó Việt Nam. "
            + "Ёлки й їжак; Ελλάδα και Ευρώπη. 한국어 문장 がぎぐ. Troops didn't leave in 2003, U.S. officials said.";

    /** In the table, ¬ is a soft hyphen, ¦ a zero-width space, | a non-joiner and < a directional mark. */
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
            geo¬poli¬tics          => geopolitics
            <word<                 => word
            inter¦national¦ , ¦a¦  => international , a
            ตลาด¦น้ำ                 => ตลาด¦น้ำ
            Auf|lage               => Auflage
            می|خواهم               => می|خواهم
            word¦!                 => word!
            """)
    void invisibleCharactersAreRemoved(String text, String expected) {
        assertThat(TextNormalizer.normalize(real(text))).isEqualTo(real(expected));
    }

    @ParameterizedTest
    @ValueSource(strings = {TEXT, "ệ ế ǖ Ṩ ộ", "각 힣 가", "\u1113\u1161", "≮ À", "ΐ ᾳ", "ড়োলো কো"})
    void accentsAreComposedAsInFormC(String text) {
        String composed = Normalizer.normalize(text, Normalizer.Form.NFC);
        assertThat(TextNormalizer.normalize(Normalizer.normalize(text, Normalizer.Form.NFD)))
                .isEqualTo(composed);
        assertThat(TextNormalizer.normalize(composed)).isSameAs(composed);
    }

    /** Windows-1258 encodes Vietnamese tones as combining marks after partly composed letters. */
    @Test
    void accentsAreComposedInAnyOrder() {
        assertThat(TextNormalizer.normalize("Vi\u00EA\u0323t e\u0302\u0323 e\u0323\u0302"))
                .isEqualTo("Việt ệ ệ");
    }

    /** A joiner after a soft hyphen is attached to it, even when the hyphen is removed. */
    @Test
    void tokenOffsetsIncludeRemovedMarks() {
        String emoji = "\u00AD\n\u00AD\u200D\uD83D\uDE00";
        assertThat(Tokenizer.standard().tokenize(emoji))
                .extracting(Token::start, Token::end)
                .containsExactly(tuple(2, emoji.length()));
    }

    @Test
    void textWithoutMarksIsUnchanged() {
        String text = "\u212B \u2126 \uF900 \uFB2A ❤️ 👩🏽‍🚀 ½ ﬁ";
        assertThat(TextNormalizer.normalize(text)).isSameAs(text);
    }

    @Test
    void insertedMarksDoNotChangeTheWords() {
        SplittableRandom random = new SplittableRandom(SEED);
        String[] marks = {"\u00AD", "\u200B", "\u200E", "\u200F", "\u202C", "\u2060", "\uFEFF"};
        for (int run = 0; run < RUNS; run++) {
            Tokenizer tokenizer =
                    run % 2 == 0 ? Tokenizer.standard() : Tokenizer.with(Set.of(Tailoring.values()[run / 2 % 4]));
            StringBuilder marked = new StringBuilder();
            for (String part : TEXT.split("(?<= )|(?=[\\p{L}])", -1)) {
                marked.append(random.nextInt(3) == 0 ? Normalizer.normalize(part, Normalizer.Form.NFD) : part);
                // Before Hiragana a zero width space separates words.
                boolean separates = part.codePoints().anyMatch(c -> Character.UnicodeScript.of(c) == HIRAGANA);
                if (random.nextInt(4) == 0 && !separates) {
                    marked.append(marks[random.nextInt(marks.length)]);
                }
            }
            String text = marked.toString();
            List<Token> expected = tokenizer.tokenize(TEXT);
            List<Token> found = tokenizer.tokenize(text);
            assertThat(found.stream().map(Token::hash))
                    .as("seed %d, run %d, text%s", SEED, run, RandomText.show(text))
                    .isEqualTo(expected.stream().map(Token::hash).toList());
            for (int i = 0; i < found.size(); i++) {
                Token token = found.get(i);
                assertThat(token.text()).isEqualTo(expected.get(i).text());
                assertThat(token.kind()).isEqualTo(expected.get(i).kind());
                assertThat(Tokenizer.hash(text.substring(token.start(), token.end())))
                        .isEqualTo(token.hash());
            }
        }
    }

    private static final Character.UnicodeScript HIRAGANA = Character.UnicodeScript.HIRAGANA;

    private static String real(String visible) {
        return visible.replace('¬', '\u00AD')
                .replace('¦', '\u200B')
                .replace('|', '\u200C')
                .replace('<', '\u200E');
    }
}

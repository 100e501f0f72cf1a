package org.parasift.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.StringJoiner;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParagraphSplitterTest {
    /**
     * In the tables: ␊ line feed, ␍ carriage return, ␠ space, ␀ NUL, ◌ no-break space, ↡ form feed, ↓ vertical tab, ↵ next line,
     * ⇣ line and ¶ paragraph separator, ¬ soft hyphen, < direction mark, ¦ zero width space; block:text, separated by |.
     */
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
            a                      => 0:a
            a␊b                    => 0:a | 0:b
            a␊␊b                   => 0:a | 1:b
            a␊␠␠␊b                 => 0:a | 1:b
            a␍␊b␍␊␍␊c              => 0:a | 0:b | 1:c
            a␍b                    => 0:a | 0:b
            a␍␍b                   => 0:a | 1:b
            ␊␊␠a␠␊                 => 0:a
            ◌a◌b◌                  => 0:a◌b
            a␊␀␊b                  => 0:a | 1:b
            a↡b↓c                  => 0:a | 0:b | 0:c
            a¶b⇣c↵d                => 0:a | 0:b | 0:c | 0:d
            a¶¶b                   => 0:a | 1:b
            a␊↡b␊↡␊c               => 0:a | 0:b | 1:c
            ¬a<¬ < ␊<␊¬b¦          => 0:a | 1:b
            """)
    void linesBecomeParagraphs(String text, String expected) {
        Article article = ParagraphSplitter.split("x", real(text));
        List<String> found = article.paragraphs().stream()
                .map(p -> p.block() + ":" + article.text(p))
                .toList();
        assertThat(String.join(" | ", found)).isEqualTo(real(expected));
        assertThat(article.paragraphs())
                .allSatisfy(
                        p -> assertThat(p.length()).isEqualTo(article.text(p).length()));
    }

    /** Covers control characters, spaces of all widths, the soft hyphen, directional marks, joiners and the BOM. */
    @Test
    void recognizesWhitespaceAndLineTerminators() {
        assertThat(chars(c -> ParagraphSplitter.trim(String.valueOf(c)).isEmpty()))
                .isEqualTo("0-20 85 a0 ad 34f 61c 1680 180e 2000-200f 2028-202f 205f-206f 3000 feff");
        assertThat(chars(ParagraphSplitter::isLineEnd)).isEqualTo("a-d 85 2028-2029");
    }

    private static String chars(Predicate<Character> which) {
        StringJoiner ranges = new StringJoiner(" ");
        for (int c = 0; c <= Character.MAX_VALUE; c++) {
            int first = c;
            while (c <= Character.MAX_VALUE && which.test((char) c)) {
                c++;
            }
            if (c > first) {
                String end = c - 1 > first ? "-" + Integer.toHexString(c - 1) : "";
                ranges.add(Integer.toHexString(first) + end);
            }
        }
        return ranges.toString();
    }

    @Test
    void blankTextHasNoParagraphs() {
        assertThat(ParagraphSplitter.split("x", "").paragraphs()).isEmpty();
        assertThat(ParagraphSplitter.split("x", " \n\r\n\t\uFEFF").paragraphs()).isEmpty();
    }

    @Test
    void articleOfParagraphsEqualsTheSplitOfItsText() {
        Article article = Article.of("x", List.of("Title", " first ", "second"));
        assertThat(article).isEqualTo(ParagraphSplitter.split("x", "Title\nfirst\nsecond"));
    }

    @Test
    void anEmptyParagraphMustBeTheOnlyOne() {
        assertThat(new Article("x", "", List.of(new Paragraph(0, 0, 0, 0))).text(0))
                .isEmpty();
        List<Paragraph> two = List.of(new Paragraph(0, 0, 0, 0), new Paragraph(1, 0, 1, 2));
        assertThatThrownBy(() -> new Article("x", "\na", two)).isInstanceOf(IllegalArgumentException.class);
    }

    private static String real(String visible) {
        return visible.replace('␊', '\n')
                .replace('␍', '\r')
                .replace('␠', ' ')
                .replace('␀', '\0')
                .replace('◌', '\u00A0')
                .replace('↡', '\f')
                .replace('↓', '\u000B')
                .replace('↵', '\u0085')
                .replace('⇣', '\u2028')
                .replace('¶', '\u2029')
                .replace('¬', '\u00AD')
                .replace('<', '\u200E')
                .replace('¦', '\u200B');
    }
}

package org.parasift.classify.internal.text.markdown;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MarkdownTest {
    static List<String> cases() throws IOException {
        try (InputStream in = Objects.requireNonNull(MarkdownTest.class.getResourceAsStream("/spec/markdown.txt"))) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("//"))
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void readsAsTheTableSaysWithEveryLineBreak(String row) {
        String[] sides = row.split(" +=> ", 2);
        for (String lineBreak : List.of("\n", "\r\n", "\r")) {
            String text = sides[0].replace("␊", lineBreak).replace('␠', ' ').replace('␉', '\t');
            assertThat(Outline.of(text, Markdown.read(text))).isEqualTo(sides[1]);
        }
    }

    @Test
    void offsetsAreInTheSource() {
        Markdown markdown = Markdown.read("> # Hi\r\n\r\n- [a][r]\r\n\r\n[r]: /u");
        assertThat(markdown.blocks())
                .containsExactly(
                        new Block(Block.Kind.HEADING, 2, 6, 1, 1, -1),
                        new Block(Block.Kind.PARAGRAPH, 12, 18, 0, 0, 0),
                        new Block(Block.Kind.DEFINITION, 22, 29, 0, 0, -1));
        assertThat(markdown.inlines()).containsExactly(new Inline(Inline.Kind.LINK, 12, 18, 13, 14, "/u", 2));
    }

    @Test
    void syntaxCanBeWalkedInRanges() {
        Markdown markdown = Markdown.read("a **b**");
        assertThat(markdown.nextSyntax(0)).isEqualTo(2);
        assertThat(markdown.nextVisible(2)).isEqualTo(4);
        assertThat(markdown.nextVisible(5)).isEqualTo(7);
        assertThat(markdown.nextSyntax(7)).isEqualTo(-1);
    }

    @Test
    void destinationKeepsItsEscapes() {
        assertThat(Markdown.read("[a](/b\\_c)").inlines())
                .extracting(Inline::destination)
                .containsExactly("/b\\_c");
    }

    @Test
    void byteOrderMarkPrecedesTheFirstBlock() {
        assertThat(Markdown.read("\uFEFF# Hi").blocks()).containsExactly(new Block(Block.Kind.HEADING, 1, 5, 1, 0, -1));
    }

    @Test
    void emptyTextHasNoBlocks() {
        assertThat(Markdown.read("").blocks()).isEmpty();
    }
}

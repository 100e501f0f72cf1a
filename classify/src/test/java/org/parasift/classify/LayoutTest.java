package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.text.SentenceEnds;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.classify.internal.text.lines.LineForm;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

class LayoutTest {
    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            Talks ended, according to␊Reuters␊, at noon.␊Share => Talks ended, according to Reuters, at noon.␊Share
            It was signed by President␊Ana Ruiz␊on Monday. => It was signed by President Ana Ruiz on Monday.
            Peru left␊the treaty␊on Monday. => Peru left the treaty on Monday.
            They met the U.S.␊envoy in Doha. => They met the U.S. envoy in Doha.
            Talks resume␊======␊They met. => Talks resume␊They met.
            A | 1␊B | 2␊C | 3␊They met. => A | 1 B | 2 C | 3␊They met.
            | A | B |␊|---|---|␊They met. => | A | B | |---|---|␊They met.
            """)
    void joinsLinesThatFormAParagraph(String lines, String expected) {
        assertThat(layout(lines).article().text()).isEqualTo(expected.replace('␊', '\n'));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Home␊news␊sport␊Talks resumed on Monday.",
                "Sign in␊Talks resumed on Monday.",
                "list 1 of 2␊Talks fail in Doha␊end of list␊They met again.",
                "Advertisement␊iPhone sales fell.",
                "They met on Monday.␊---␊Share",
                "Talks fail | Herald␊Dam opens | Herald␊Vote nears | Herald",
                "advertisement␊talks resumed on monday."
            })
    void leavesOtherLinesApart(String lines) {
        assertThat(layout(lines).article().text()).isEqualTo(lines.replace('␊', '\n'));
    }

    @Test
    void anUnderlinedHeadingIsTheHeadline() {
        assertThat(layout("Menu␊␊Talks resume␊===␊␊They met.").forms()).containsEntry(1, LineForm.HEADLINE);
    }

    @Test
    void aColumnContinuesAcrossAPageBreak() {
        Layout layout = layout(
                "The Herald␊Peru and Ecuador reopened␊their border bridge on␊Monday, eleven days after␊Page 1 of 2"
                        + "␊The Herald␊soldiers had closed it in␊a dispute over smuggled␊fuel.");
        assertThat(IntStream.range(0, layout.lines()).map(layout::paragraphOf))
                .containsExactly(0, 1, 1, 1, 2, 3, 1, 1, 1);
    }

    @Test
    void everyLineBelongsToOneParagraph() {
        List<String> lines = List.of(
                "| a | b |",
                "===",
                "---",
                "Page 1",
                "and so on",
                "It ends.",
                ", he said",
                "A\t1",
                "to the",
                "",
                "**",
                "U.S.");
        for (int seed = 0; seed < 2000; seed++) {
            Random random = new Random(seed);
            Article article = ParagraphSplitter.split(
                    "",
                    String.join(
                            "\n",
                            random.ints(seed % 20, 0, lines.size())
                                    .mapToObj(lines::get)
                                    .toList()));
            Layout layout = new Layout(article);
            assertThat(IntStream.range(0, layout.article().paragraphs().size())
                            .map(layout::linesIn)
                            .sum())
                    .as("seed %d", seed)
                    .isEqualTo(article.paragraphs().size());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "They met.| Follow us.",
                "They met.|Follow us",
                "\"We met.\"| © 2030 Herald",
                "Gen. Ruiz met U.S. Secretary Lee at 3.30 on example.org."
            })
    void findsSentenceEnds(String marked) {
        String text = marked.replace("|", "");
        List<String> sentences = new ArrayList<>();
        for (int start = 0; start < text.length(); start = SentenceEnds.next(text, start)) {
            sentences.add(text.substring(start, SentenceEnds.next(text, start)));
        }
        assertThat(String.join("|", sentences)).isEqualTo(marked);
    }

    private static Layout layout(String lines) {
        return new Layout(ParagraphSplitter.split("", lines.replace('␊', '\n')));
    }
}

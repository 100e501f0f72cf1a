package org.parasift.classify.internal.text.cut;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;

class SegmentCutsTest {
    /** Capital letters are kept segments, small ones are dropped, and all else separates them. */
    @ParameterizedTest
    @CsvSource(delimiterString = " => ", textBlock = """
            A x B      => A B
            x A        => A
            A x        => A
            Ax B       => A B
            A xB       => A B
            AxB        => AB
            A x y B    => A B
            x y A z    => A
            A~~x B y~~C => A~~B~~C
            """)
    void leavesOneSeparatorBetweenKeptSegments(String line, String expected) {
        Article article = ParagraphSplitter.split("", line);
        List<Paragraph> segments = Pattern.compile("\\p{L}")
                .matcher(line)
                .results()
                .map(letter -> new Paragraph(0, 0, letter.start(), letter.end()))
                .toList();
        List<ParagraphCuts.Span> spans = SegmentCuts.spans(
                segments, i -> Character.isLowerCase(line.charAt(segments.get(i).start())));
        assertThat(ParagraphCuts.without(article, spans)).isEqualTo(expected);
    }
}

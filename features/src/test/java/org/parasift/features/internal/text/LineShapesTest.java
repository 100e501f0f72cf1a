package org.parasift.features.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;

class LineShapesTest {
    private static final String PROSE =
            "The two sides met in Geneva on Monday, and talks are to go on next week, officials said.";

    private static float[] counts(String... lines) {
        ArticleText text = new ArticleText();
        text.read(Article.of("a", List.of(lines)), Tokenizer.standard());
        float[] counts = new float[lines.length];
        new LineShapes().count(text, counts);
        return counts;
    }

    @Test
    void datesOfATimelineLookAlikeAndProseDoesNot() {
        assertThat(counts("24 February 2022", PROSE, "3 March 2023", PROSE, "Latest:", "6 May 1999"))
                .containsExactly(2, 0, 2, 0, 0, 2);
    }

    @Test
    void namesInAListHaveOneShapeThatDiffersFromDates() {
        assertThat(counts("Hanna Pratasenia", "Ihar Sviantsitski", "list 1 of 3", "list 2 of 3", "May 6"))
                .containsExactly(1, 1, 1, 1, 0);
    }
}

package org.parasift.features.internal.cohesion;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.features.internal.text.ArticleText;
import org.parasift.features.internal.text.Vocabulary;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;

class DuplicateTextTest {
    @Test
    void paragraphsWithTheSameEdgesAreCounted() {
        ArticleText text = new ArticleText();
        text.read(
                Article.of(
                        "a",
                        List.of(
                                "JUST WATCHED Gaza explosion MUST WATCH 01:20",
                                "The war went on for 3 weeks",
                                "Just watched: 24 hours in Gaza MUST WATCH 03:02",
                                "just watched",
                                "The war is over, said nobody for 5 weeks")),
                Tokenizer.standard());
        DuplicateText duplicates = new DuplicateText();
        Vocabulary vocabulary = Contents.vocabulary(text);
        duplicates.find(text, vocabulary, Contents.of(text, vocabulary));
        assertThat(List.of(
                        duplicates.sameBeginning(0),
                        duplicates.sameBeginning(1),
                        duplicates.sameBeginning(2),
                        duplicates.sameBeginning(3),
                        duplicates.sameBeginning(4)))
                .containsExactly(1, 1, 1, 0, 1);
        assertThat(List.of(
                        duplicates.sameEnding(0),
                        duplicates.sameEnding(1),
                        duplicates.sameEnding(2),
                        duplicates.sameEnding(3),
                        duplicates.sameEnding(4)))
                .containsExactly(1, 1, 1, 0, 1);
    }
}

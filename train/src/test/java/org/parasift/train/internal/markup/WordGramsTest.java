package org.parasift.train.internal.markup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class WordGramsTest {
    @Test
    void scoresSharedFourGramsIgnoringCaseAndPunctuation() {
        assertThat(WordGrams.score("a b c d e", "A, b. c d x y z", List.of()))
                .isEqualTo(new WordGrams.Score(0.25, 0.5, 1 / 3.0));
        assertThat(WordGrams.score("市議会は", "市 議 会 は", List.of()).f1()).isEqualTo(1);
        assertThat(WordGrams.score("a b c d", "", List.of()).f1()).isZero();
    }

    @Test
    void forgivesAPassageOnceAndOnlyIfTheGroundTruthLacksIt() {
        List<String> forgiven = List.of("Big news", "a b");
        assertThat(WordGrams.score("a b c d", "Big news\na b c d", forgiven).f1())
                .isEqualTo(1);
        assertThat(WordGrams.score("a b c d", "Big news\nBig news\na b c d", forgiven)
                        .f1())
                .isEqualTo(0.5);
    }

    @Test
    void labelsTheCopyThatFitsItsNeighbours() {
        assertThat(WordGrams.label(List.of("e f g h", "Menu", "a b c d", "Sub", "e f g h", "-"), "a b c d Sub e f g h"))
                .containsExactly(false, false, true, true, true, false);
    }
}

package org.parasift.classify.internal.parts.markup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.math.weights.LinearWeights;

class PooledColumnsTest {
    /** Two story paragraphs, then a box with two more paragraphs that differs only in its class. */
    private static final List<PageTree.Element> ELEMENTS = List.of(
            new PageTree.Element(0, "body", "", true),
            new PageTree.Element(0, "div", "one", true),
            new PageTree.Element(1, "p", "", true),
            new PageTree.Element(1, "p", "", true),
            new PageTree.Element(0, "div", "two", true),
            new PageTree.Element(4, "p", "", true),
            new PageTree.Element(4, "p", "", true));

    private final BlockRows rows = rows();

    private static BlockRows rows() {
        List<PageTree.Block> blocks = Stream.of(2, 3, 5, 6)
                .map(element -> new PageTree.Block("Some words. ".repeat(10), element, 0, 0, 0, 0, 0, 0, 0, 0))
                .toList();
        WordingScore constant = new WordingScore(LinearWeights.sorted(new double[] {2}, new long[0], new double[0]));
        return BlockRows.of(new PageTree(ELEMENTS, blocks, List.of(), "", ""), true)
                .secondStage(new double[] {-5, -5, 0, 5}, constant);
    }

    @Test
    void aBranchHoldsLessThanHalfOfTheStory() {
        assertThat(column("branch:blocks-after")).containsExactly(0f, 0f, 1f, 0f);
    }

    @Test
    void theClassesOfAncestorsSeparateClassPaths() {
        assertThat(column("class-path:blocks")).containsExactly(2f, 2f, 2f, 2f);
        assertThat(column("class-path:story-density").get(3)).isBetween(0.24f, 0.26f);
    }

    @Test
    void wordingIsNotReadForCertainSpam() {
        assertThat(column("wording:block")).containsExactly(2f, 2f, 2f, 0f);
    }

    private List<Float> column(String name) {
        int column = rows.columns().indexOf(name);
        return IntStream.range(0, rows.size())
                .mapToObj(block -> rows.row(block)[column])
                .toList();
    }
}

package org.parasift.features;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LineMemoryTest {
    @Test
    void mergingKeepsTheLargerCounts() {
        LineMemory one = LineMemory.of(new long[] {7, 3}, new int[] {5, 9}, new int[] {1, 4});
        LineMemory other = LineMemory.of(new long[] {2, 3, 7}, new int[] {4, 6, 8}, new int[] {2, 5, 1});
        LineMemory both = one.with(other);
        assertThat(IntStream.range(0, both.size())
                        .mapToObj(i -> both.key(i) + ":" + both.articles(i) + "/" + both.sites(i)))
                .containsExactly("7:8/1", "3:9/5", "2:4/2");
    }
}

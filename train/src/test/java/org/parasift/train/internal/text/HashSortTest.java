package org.parasift.train.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HashSortTest {
    /** The masks give even hashes, equal high bits, a few values of both signs, and a single value. */
    @ParameterizedTest
    @ValueSource(longs = {-1, 0xFFFFFF, 0x8000_0100_0000_0003L, 0})
    void sortsAsTheLibraryDoes(long mask) {
        for (int size : new int[] {0, 1, 16, 17, 300, 100_000}) {
            long[] hashes = new SplittableRandom(size)
                    .longs(size)
                    .map(hash -> hash & mask)
                    .toArray();
            long[] expected = hashes.clone();
            Arrays.sort(expected);
            HashSort.sort(hashes);
            assertThat(hashes).as("size %d", size).isEqualTo(expected);
        }
    }
}

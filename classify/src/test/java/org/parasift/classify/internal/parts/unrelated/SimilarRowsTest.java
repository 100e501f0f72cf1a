package org.parasift.classify.internal.parts.unrelated;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SimilarRowsTest {
    private static final double MINIMUM = 0.45;

    /** The tables are too small to reach the limits of the search. */
    @Test
    void findsWhatAComparisonWithEveryRowFinds() {
        int found = 0;
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            List<int[]> rows =
                    Stream.generate(() -> features(random)).limit(seed % 33).toList();
            SimilarRows index = new SimilarRows(rows, MINIMUM);
            for (int i = 0; i < 50; i++) {
                int[] text = features(random);
                int closest = index.closest(text, SimilarRowsTest::isWanted);

                assertThat(closest).as("seed %d", seed).isEqualTo(closestOfAll(rows, text));
                found += closest < 0 ? 0 : 1;
            }
        }
        assertThat(found).isGreaterThan(500);
    }

    private static boolean isWanted(int row) {
        return row % 3 > 0;
    }

    /** Draws from the last rows of the table, and may be empty. */
    private static int[] features(Random random) {
        return random.ints(random.nextInt(16), WordPairs.ROWS - 14, WordPairs.ROWS)
                .distinct()
                .sorted()
                .toArray();
    }

    private static int closestOfAll(List<int[]> rows, int[] text) {
        int closest = -1;
        double highest = MINIMUM;
        for (int row = 0; row < rows.size() && text.length > 0; row++) {
            double similarity = SimilarRows.similarity(rows.get(row), text);
            if (similarity > highest) {
                highest = similarity;
                closest = row;
            }
        }
        return isWanted(closest) ? closest : -1;
    }
}

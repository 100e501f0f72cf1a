package org.parasift.train.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SharedShinglesTest {
    @Test
    void theCountsAreThoseOfThePlainRule() {
        SplittableRandom random = new SplittableRandom(1);
        long[][] shingles = new long[200][];
        // Low numbers are common, and high ones rare.
        Arrays.setAll(
                shingles,
                article -> random.ints(random.nextInt(30), 1, 1000)
                        .mapToLong(bound -> Shingles.mix(random.nextInt(bound)))
                        .distinct()
                        .toArray());
        List<Long> discounted =
                LongStream.range(400, 450).map(Shingles::mix).boxed().toList();

        Map<List<Integer>, List<Integer>> found = new HashMap<>();
        new SharedShingles(shingles, discounted.stream().mapToLong(Long::longValue))
                .forEachPair((a, b, rare, common) -> assertThat(found.put(List.of(a, b), List.of(rare, common)))
                        .isNull());

        assertThat(found).isNotEmpty().isEqualTo(reference(shingles, discounted));
    }

    private static Map<List<Integer>, List<Integer>> reference(long[][] shingles, List<Long> discounted) {
        Map<Long, List<Integer>> articlesWith = new HashMap<>();
        IntStream.range(0, shingles.length)
                .forEach(article -> Arrays.stream(shingles[article])
                        .forEach(shingle -> articlesWith
                                .computeIfAbsent(shingle, first -> new ArrayList<>())
                                .add(article)));
        Map<List<Integer>, List<Integer>> counts = new HashMap<>();
        articlesWith.forEach((shingle, articles) -> {
            boolean isCommon = articles.size() > SharedShingles.COMMON;
            for (int i = 0; i < articles.size(); i++) {
                for (int j = i + 1; j < articles.size() && (!isCommon || j - i <= SharedShingles.NEXT); j++) {
                    counts.merge(
                            List.of(articles.get(i), articles.get(j)),
                            isCommon || discounted.contains(shingle) ? List.of(0, 1) : List.of(1, 0),
                            (sum, one) -> List.of(sum.get(0) + one.get(0), sum.get(1) + one.get(1)));
                }
            }
        });
        return counts;
    }
}

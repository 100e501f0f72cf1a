package org.parasift.io.internal.ids;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.text.export.ArticleIds;

class UniqueIdsTest {
    @Test
    void differentIdsStayAndRepeatedOnesAreFoundAfterTheTableHasGrown() {
        UniqueIds ids = new UniqueIds(SharedIds.UNKNOWN, _ -> false);
        assertThat(IntStream.range(0, 10_000).filter(i -> isQualified(ids, "id" + i)))
                .isEmpty();
        assertThat(IntStream.range(0, 10_000).filter(i -> isQualified(ids, "id" + i)))
                .hasSize(10_000);
    }

    @Test
    void aFullReadingRemembersOnlyListedIds() {
        UniqueIds ids = new UniqueIds(SharedIds.UNKNOWN, "listed"::equals, 1);
        List<String> input = List.of("first", "late", "listed");
        assertThat(input).noneMatch(id -> isQualified(ids, id));
        assertThat(input).filteredOn(id -> isQualified(ids, id)).containsExactly("first", "listed");
    }

    @Test
    void aFullScanStillComparesListedIdsAndIsIncomplete() {
        List<String> input = List.of("first", "late", "listed", "first", "late", "listed");
        SharedIds shared = SharedIds.among(input.iterator(), "listed"::equals, 1);
        assertThat(input).filteredOn(shared::contains).containsOnly("first", "listed");
        assertThat(shared.isComplete()).isFalse();
    }

    @Test
    void theQualifierIsFoundEvenIfTheIdAndTheFileHaveItsSign() {
        String id = new QualifiedId("https://example.org/#top", "issue#4:7", false).id();
        assertThat(ArticleIds.withoutQualifier(id)).isEqualTo("https://example.org/#top");
    }

    private static boolean isQualified(UniqueIds ids, String id) {
        return ids.qualify(id, "news:1", "").isPresent();
    }
}

package org.parasift.classify.internal.text.duplicate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BandTableTest {
    @Test
    void aCommonValueHasOnlyItsEarliestCandidates() {
        BandTable table = new BandTable();
        for (int position = 0; position < 1000; position++) {
            table.add(position % 2 == 0 ? 0 : position, position);
        }
        List<Integer> candidates = new ArrayList<>();
        int found = table.lowest(0, 1000, position -> {
            candidates.add(position);
            return false;
        });
        assertThat(found).isEqualTo(1000);
        assertThat(candidates).containsExactlyInAnyOrder(0, 2, 4, 6);
    }
}

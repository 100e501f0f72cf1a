package org.parasift.features.internal.network;

import java.util.List;
import org.parasift.features.internal.hash.DistinctKeys;
import org.parasift.features.internal.text.Buffers;

/** Describes where each unit is, and whether its text appears elsewhere. Reusable. */
final class Positions {
    private final DistinctKeys identities = new DistinctKeys();
    private final DistinctKeys trigrams = new DistinctKeys();
    private int[] copies = {};

    void encode(List<UnitSummary> summaries, List<EncodedUnit> units, int size) {
        addPlaces(summaries, units, size);
        addRepetitions(summaries, units, size);
    }

    private static void addPlaces(List<UnitSummary> summaries, List<EncodedUnit> units, int size) {
        long length = 1;
        long proseAfter = 0;
        for (int i = 0; i < size; i++) {
            length += summaries.get(i).length;
            proseAfter += prose(summaries.get(i));
        }
        long offset = 0;
        long proseBefore = 0;
        for (int i = 0; i < size; i++) {
            EncodedUnit unit = units.get(i);
            proseAfter -= prose(summaries.get(i));
            unit.set(Input.POSITION_INDEX, (double) i / size);
            unit.set(Input.POSITION_OFFSET, (double) offset / length);
            unit.set(Input.POSITION_NEAR_START, 1.0 / (1 + i));
            unit.set(Input.POSITION_NEAR_END, 1.0 / (size - i));
            unit.set(Input.POSITION_UNITS, Scales.log(size, 150) / 3 - 1);
            unit.set(Input.POSITION_PROSE_BEFORE, Scales.prose(proseBefore));
            unit.set(Input.POSITION_PROSE_AFTER, Scales.prose(proseAfter));
            offset += summaries.get(i).length;
            proseBefore += prose(summaries.get(i));
        }
    }

    private static int prose(UnitSummary summary) {
        return summary.isProse() ? summary.length : 0;
    }

    private void addRepetitions(List<UnitSummary> summaries, List<EncodedUnit> units, int size) {
        int count = 0;
        for (int i = 0; i < size; i++) {
            count += summaries.get(i).trigramCount;
        }
        identities.clear(size + 1);
        trigrams.clear(count + 1);
        copies = Buffers.zeroed(copies, size);
        for (int i = 0; i < size; i++) {
            UnitSummary summary = summaries.get(i);
            units.get(i).set(Input.REPETITION_EQUAL_BEFORE, copies[identities.number(summary.identity)]++ > 0);
            int earlier = trigrams.size();
            int repeated = 0;
            for (int t = 0; t < summary.trigramCount; t++) {
                repeated += trigrams.number(summary.trigrams[t]) < earlier ? 1 : 0;
            }
            units.get(i).set(Input.REPETITION_TRIGRAMS_BEFORE, repeated / (summary.trigramCount + 1.0));
        }
        for (int i = 0; i < size; i++) {
            units.get(i).set(Input.REPETITION_EQUAL, copies[identities.find(summaries.get(i).identity)] > 1);
        }
    }
}

package org.parasift.io.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.io.internal.document.InputDocument;

class InputReadingsTest {
    @ParameterizedTest
    @CsvSource({"1000, false", "1000000, true"})
    void standardInputIsParsedAgainOnlyIfItExceedsTheMemory(long memory, boolean kept) throws IOException {
        JobInput input = new QuietContext("{\"text\": \"The talks ended.\"}\n".repeat(20)).input("-");
        try (InputReadings readings = InputReadings.repeated(input, memory)) {
            List<InputDocument> first = all(readings);
            List<InputDocument> second = all(readings);
            assertThat(second).hasSize(20).isEqualTo(first);
            assertThat(second.stream().allMatch(one -> first.stream().anyMatch(other -> isSame(one, other))))
                    .isEqualTo(kept);
        }
    }

    @SuppressWarnings("ReferenceEquality") // a replayed record is the same object
    private static boolean isSame(InputDocument one, InputDocument other) {
        return one == other;
    }

    private static List<InputDocument> all(InputReadings readings) throws IOException {
        List<InputDocument> records = new ArrayList<>();
        try (InputReadings.Reading reading = readings.open()) {
            while (reading.hasNext()) {
                records.add(reading.next());
            }
        }
        return records;
    }
}

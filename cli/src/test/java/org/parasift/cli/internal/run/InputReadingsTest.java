package org.parasift.cli.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.cli.command.options.InputOptions;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.RecordOutput;
import org.parasift.io.internal.document.InputDocument;
import picocli.CommandLine;

class InputReadingsTest {
    @ParameterizedTest
    @CsvSource({"1000, false", "1000000, true"})
    void standardInputIsParsedAgainOnlyIfItExceedsTheMemory(long memory, boolean kept) throws IOException {
        byte[] records = "{\"text\": \"The talks ended.\"}\n".repeat(20).getBytes(StandardCharsets.UTF_8);
        OutputStream nowhere = OutputStream.nullOutputStream();
        Console console = new Console(
                new ByteArrayInputStream(records),
                new RecordOutput(nowhere, "out"),
                nowhere,
                Path.of("."),
                Console.Terminal.NONE,
                false);
        InputOptions input = CommandLine.populateCommand(new InputOptions(), "-");
        try (InputReadings readings = InputReadings.repeated(console, input, memory)) {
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

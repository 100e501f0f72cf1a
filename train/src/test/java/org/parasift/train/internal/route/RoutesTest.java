package org.parasift.train.internal.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.io.internal.labels.LabelSpelling;
import org.parasift.train.Runs;
import org.parasift.train.internal.options.TrainingData;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.tuning.LabelOptions;

class RoutesTest {
    @ParameterizedTest
    @CsvSource({
        "on-topic spam,    '',   false, TextTuningRoute, ''",
        "Geopolitics spam, '',   false, TextTuningRoute, ''",
        "keep drop,        drop, false, TextTuningRoute, ''",
        "0.0 1.0,          1,    false, TextTuningRoute, ''",
        "keep drop,        '',   false, ScratchRoute,    ''",
        "keep drop,        drop, true,  ScratchRoute,    'safely, omit fromScratch.'",
        "ham spam,         '',   false, ScratchRoute,    'safely, train with --drop-label spam.'",
        "ad news spam,     '',   false, ScratchRoute,    merge the labels into two and train with --drop-label spam",
        "ad news sport,    ad,   false, ScratchRoute,    merge the labels into two and train with --drop-label ad"
    })
    void labelsAndOptionsSelectTheRoute(
            String labels, String drop, boolean fromScratch, String expected, String advice, @TempDir Path folder)
            throws IOException {
        String table = Stream.of(labels.split(" ", -1))
                .map(label -> label + ",a text on " + label + "\n")
                .collect(Collectors.joining("", "label,text\n", ""));
        TrainingData data = Runs.read(Files.writeString(folder.resolve("rows.csv"), table));
        TrainingOptions.Builder options = TrainingOptions.builder();
        if (!drop.isEmpty()) {
            options.labels(new LabelOptions(
                    true,
                    LabelSpelling.findDropped(
                            "dropLabels", List.of(drop), data.corpus().labels())));
        }
        Route<Outcome> route =
                Routes.select(data, (fromScratch ? options.scratchOption("fromScratch") : options).build());

        assertThat(route.getClass().getSimpleName()).isEqualTo(expected);
        String given = route instanceof ScratchRoute scratch
                ? scratch.adviceOnCleaning().map(String::valueOf).orElse("")
                : "";
        assertThat(given).contains(advice);
        assertThat(given.isEmpty()).isEqualTo(advice.isEmpty());
    }
}

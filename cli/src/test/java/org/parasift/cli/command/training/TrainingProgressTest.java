package org.parasift.cli.command.training;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.train.CalibrationMethod;
import org.parasift.train.TrainRun;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.tuning.LabelOptions;

class TrainingProgressTest {
    @Test
    void progressNeverGoesBackAfterTheCandidates(@TempDir Path folder) throws IOException {
        StringBuilder csv = new StringBuilder("label,text\n");
        for (int i = 0; i < 10; i++) {
            csv.append("sport,goal " + i + "\ntrade,tariff " + i + "\n");
        }
        Path data = Files.writeString(folder.resolve("data.csv"), csv);
        TrainRun.Settings settings = new TrainRun.Settings(
                data,
                CsvColumns.USUAL,
                false,
                Optional.empty(),
                TrainerSpec.USUAL,
                1,
                false,
                0,
                CalibrationMethod.NONE,
                folder.resolve("m.psm"));
        Map<String, Double> steps = new LinkedHashMap<>();
        TrainRun.Progress progress = (what, done, of) -> steps.put(what, (double) done / of);

        new CrossValidatedTraining(
                        CorpusReader.readCsv(data, CsvColumns.USUAL), settings, LabelOptions.DEFAULT, progress, true)
                .fromScratch(new CandidateOptions(), Optional.empty(), new EncoderTraining());

        assertThat(steps.keySet()).anyMatch(step -> step.startsWith("trying 2 "));
        assertThat(List.copyOf(steps.values())).isSorted().endsWith(1.0);
    }
}

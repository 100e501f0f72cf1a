package org.parasift.bench.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.parasift.bench.report.BenchException;
import org.parasift.bench.report.Reports;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.text.TaskInput;

/** Tests {@code bench interfaces} with a fake launcher. The test of the documented commands runs it with the real one. */
@DisabledOnOs(OS.WINDOWS)
class InterfaceRunTest {
    @TempDir
    Path folder;

    @Test
    void findingNamesTheWorstGapAndWhatOutgrowsItsInput() {
        InterfaceReport report = new InterfaceReport();
        report.add(UserTask.CLEAN, size(1, 1), size(2, 6));
        report.add(UserTask.TOKENIZE, size(1, 2), size(12, 8));
        assertThat(report.build("").finding())
                .isEqualTo("The worst gap is in `clean`, which takes 3.0 times as long from Java as from the shell."
                        + " These grow faster than their input: the time of `tokenize` from the shell (12.0×).");
    }

    @ParameterizedTest
    @EnumSource
    void inputIsTheSameInEveryRun(TaskInput input) throws IOException {
        String first = Files.readString(input.write(folder, 5, Reports.root()));
        assertThat(input.write(folder, 5, Reports.root())).hasContent(first);
    }

    @Test
    @Tag("slow")
    void tableSaysWhichInterfaceLacksATask() throws Exception {
        assertThat(measure(UserTask.TOKENIZE, "cat $2").tables().get(0).rows())
                .extracting(row -> row.get(1).text() + ": " + row.get(2).text())
                .containsExactly("the shell: 20 lines, 0.0 MB", "Java: 20 lines, 0.0 MB", "Python: not available");
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({
        "TOKENIZE, head -n 1 $2, one line per record",
        "TRAIN_TEXTS, echo from scratch, fine-tuning",
        "TRAIN_TRIBUO, echo Tribuo alone, a model file",
        "RESTORE, seq 20, the original articles"
    })
    void programThatSkipsTheWorkFails(UserTask task, String launcher, String expected) {
        assertThatThrownBy(() -> measure(task, launcher))
                .isInstanceOf(BenchException.class)
                .hasMessageContainingAll(task + " from the shell on 20 ", expected);
    }

    private static InterfaceReport.Size size(double shell, double java) {
        return new InterfaceReport.Size(
                "",
                0,
                Map.of(
                        InterfaceReport.SHELL, List.of(new ProcessRun(shell, 0, 0)),
                        InterfaceReport.JAVA, List.of(new ProcessRun(java, 0, 0))));
    }

    private ScoreReport measure(UserTask task, String launcher) throws IOException, InterruptedException {
        for (String samples : List.of("seeds", "docs/examples")) {
            File original = Reports.root().resolve(samples).toFile();
            FileUtils.copyDirectory(original, folder.resolve(samples).toFile());
        }
        Path script = Files.writeString(folder.resolve("parasift"), "#!/bin/sh\n" + launcher);
        assertThat(script.toFile().setExecutable(true)).isTrue();
        try (InterfaceRun run = new InterfaceRun(new Checkout(folder, ""), message -> {})) {
            return run.measure(List.of(task), 1, true);
        }
    }
}

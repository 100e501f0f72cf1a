package org.parasift.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.common.ExitCode;

/** With the launchers' options and class cache, the packaged program starts in any heap that it starts in without them. */
@Tag("slow")
class SmallHeapIT {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"-Xmx16m", "-Xmx32m", "-Xmx64m", "-Xmx96m", "-Xmx192m", "-Xms2m", "-Xmx256m -Xmn254m"})
    void commandsStart(String userOptions) throws Exception {
        assertThat(run(userOptions, "--version").succeeded().err()).isEmpty();
        assertThat(run(userOptions, "train", "--help").succeeded().err()).isEmpty();
    }

    @Test
    void aHeapThatIsTooSmallForTrainingIsReportedWithoutAStackTrace() throws Exception {
        Run run = run("-Xmx64m", "train", "-o", "model.psm");
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).contains("out of memory").doesNotContain("Exception");
    }

    /** Does what the Windows launcher does, because that one waits for the class cache. */
    private Run run(String userOptions, String... arguments) throws Exception {
        List<String> choice = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dparasift.cache=BY_JAR_FIRST",
                "-cp",
                Run.JAR.toString(),
                "org.parasift.cli.launch.JvmOptions"));
        choice.addAll(List.of(arguments));
        Path chosen = folder.resolve("options");
        ProcessBuilder chooser = new ProcessBuilder(choice).redirectOutput(chosen.toFile());
        chooser.environment().put("PARASIFT_USER_OPTIONS", userOptions);
        assertThat(chooser.start().waitFor()).isZero();

        List<String> command = new ArrayList<>(Files.readAllLines(chosen));
        command.addAll(List.of(userOptions.split(" ")));
        command.addAll(List.of("-jar", Run.JAR.toString()));
        command.addAll(List.of(arguments));
        return Run.java(folder, command.toArray(String[]::new));
    }
}

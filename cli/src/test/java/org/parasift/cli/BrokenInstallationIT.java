package org.parasift.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.cli.command.ExitCode;

/** The packaged program reports a missing component in one line. */
class BrokenInstallationIT {
    private static final Path JAR =
            Run.PROJECT.resolve("cli/target/parasift.jar").toAbsolutePath();

    @TempDir
    Path folder;

    @Test
    void missingBuiltInModelIsReported() throws Exception {
        Path jar = Files.copy(JAR, folder.resolve("parasift.jar"));
        try (FileSystem entries = FileSystems.newFileSystem(jar)) {
            Files.delete(entries.getPath("org/parasift/classify/news.psm"));
        }
        Files.writeString(folder.resolve("article.txt"), "The ministers met on Monday.");
        Run run = java("-jar", jar.toString(), "classify", "article.txt");
        assertThat(run.code()).isEqualTo(ExitCode.UNUSABLE_MODEL);
        assertThat(run.err()).contains("no built-in model").hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource({"-Dos.arch=riscv64, riscv64", "-Dos.arch=sparc, sparc"})
    void missingNativeLibraryIsReportedBeforeDataIsRead(String option, String cause) throws Exception {
        Run run = java(option, "-jar", JAR.toString(), "train", "--shipped", "absent");
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).contains("cannot load XGBoost", cause).hasLineCount(1);
        assertThat(run.out()).isEmpty();
    }

    private Run java(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(List.of(arguments));
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        int code = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start()
                .waitFor();
        return new Run(code, Files.readString(out), Files.readString(err));
    }
}

package org.parasift.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.cli.command.ExitCode;

/** The packaged program reports a missing component in one line. */
@Tag("slow")
class BrokenInstallationIT {
    @TempDir
    Path folder;

    @Test
    void missingBuiltInModelIsReported() throws Exception {
        Path jar = Files.copy(Run.JAR, folder.resolve("parasift.jar"));
        try (FileSystem entries = FileSystems.newFileSystem(jar)) {
            Files.delete(entries.getPath("org/parasift/classify/news.psm"));
        }
        Files.writeString(folder.resolve("article.txt"), "The ministers met on Monday.");
        Run run = Run.java(folder, "-jar", jar.toString(), "classify", "article.txt");
        assertThat(run.code()).isEqualTo(ExitCode.UNUSABLE_MODEL);
        assertThat(run.err()).contains("no built-in model").hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource({"-Dos.arch=riscv64, riscv64", "-Dos.arch=sparc, sparc"})
    void missingNativeLibraryIsReportedBeforeDataIsRead(String option, String cause) throws Exception {
        Run run = Run.java(
                folder,
                option,
                "-jar",
                Run.JAR.toString(),
                "train",
                "--preset=news",
                "absent.csv",
                "--unlabelled=absent");
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).contains("cannot load XGBoost", cause).hasLineCount(1);
        assertThat(run.out()).isEmpty();
    }
}

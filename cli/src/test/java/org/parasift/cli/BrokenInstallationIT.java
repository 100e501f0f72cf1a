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
import org.parasift.cli.common.ExitCode;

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
    void missingNativeLibraryIsReported(String option, String cause) throws Exception {
        Path data = Run.PROJECT.resolve("docs/examples/sections.csv").toAbsolutePath();
        Path config = Run.PROJECT.resolve("train/configs/xgboost.xml").toAbsolutePath();
        Run run = Run.java(
                folder, option, "-jar", Run.JAR.toString(), "train", data.toString(), "--trainer-config=" + config);
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err().lines())
                .filteredOn(line -> !line.matches("start  .*| *\\d+ %.*"))
                .singleElement()
                .asString()
                .contains("cannot load XGBoost", cause);
        assertThat(run.out()).isEmpty();
    }
}

package org.parasift.bench.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunInfoTest {
    @TempDir
    Path root;

    @Test
    void changedCodeMarksTheCommitButAReplacedReportDoesNot() throws Exception {
        assumeFalse(RunInfo.readCommit(Path.of(".")).equals("unknown"), "requires git");
        Path reports = Files.createDirectories(root.resolve("bench/reports"));
        Path report = Files.writeString(reports.resolve("blind.md"), "old");
        Path code = Files.writeString(root.resolve("bench/pom.xml"), "old");
        git("init");
        git("add", ".");
        git("-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "--no-gpg-sign", "-m", "Start");

        Files.writeString(report, "changed");
        assertThat(RunInfo.readCommit(root)).matches("[0-9a-f]{10}");
        Files.writeString(code, "changed");
        assertThat(RunInfo.readCommit(root)).matches("[0-9a-f]{10}\\+");
    }

    private void git(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("git", "-C", root.toString()));
        command.addAll(List.of(arguments));
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    }
}

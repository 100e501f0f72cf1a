package org.parasift.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A report that release 0.1.0 wrote still opens. */
class ReleaseTest {
    private final StringWriter out = new StringWriter();

    @Test
    void reportsAreRenderedAndCompared(@TempDir Path folder) throws Exception {
        Path report = folder.resolve("endtoend.json");
        try (var stored = getClass().getResourceAsStream("/release-0.1.0/endtoend.json")) {
            Files.write(report, stored.readAllBytes());
        }
        assertThat(run("render", report.toString(), "--against", report.toString()))
                .as("exit code of bench render for a report of release 0.1.0: %s", out)
                .isZero();
        assertThat(folder.resolve("endtoend.md"))
                .content()
                .contains("fasttext supervised, 5 epochs", "1.09", "EndToEnd predict");
    }

    private int run(String... arguments) {
        CommandLine line = Main.commandLine();
        line.setOut(new PrintWriter(out, true));
        line.setErr(new PrintWriter(out, true));
        return line.execute(arguments);
    }
}

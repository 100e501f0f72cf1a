package org.parasift.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class Utf8LocaleTest {
    @TempDir
    Path folder;

    @Test
    void theShellGivesEveryArgumentBackAsItWas() throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/bin/sh")), "needs a shell");
        String args = "täst 100%.txt\0\0a'b\"c $HOME `x`\\n\0-o\0*\0";
        String quoted = Utf8Locale.quote(args.getBytes(StandardCharsets.UTF_8));
        Process shell = new ProcessBuilder("/bin/sh", "-c", "printf '%s\\0'" + quoted).start();
        assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo(args);
    }

    /** Files and folders with names beyond ASCII are read in a locale that lacks them. */
    @Test
    @Tag("slow")
    void filesAreFoundWithoutAUtf8Locale() throws IOException {
        assumeTrue(Files.isReadable(Path.of("/proc/self/cmdline")), "needs Linux");
        Path in = Files.createDirectory(folder.resolve("träff"));
        Path file = Files.writeString(in.resolve("täst.txt"), "The talks go on.");
        for (Path given : List.of(file, in)) {
            ProcessBuilder program = new ProcessBuilder(
                    ProcessHandle.current().info().command().orElse("java"),
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    System.getProperty("java.class.path"),
                    "org.parasift.cli.Main",
                    "classify",
                    given.toString());
            program.environment().put("LC_ALL", "POSIX");
            Process run = program.start();
            assertThat(new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("\ntäst,0,0,16,");
        }
    }
}

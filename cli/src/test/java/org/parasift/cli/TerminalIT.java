package org.parasift.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the program on a pseudo-terminal, which util-linux's {@code script} provides. */
@Tag("slow")
@Tag("ci")
@EnabledOnOs(OS.LINUX)
class TerminalIT {
    private static final String CLEAR_SCREEN = "\u001B[2J";

    @TempDir
    Path folder;

    @Test
    void theJarEscapesControlCharactersOnlyOnATerminal() throws IOException, InterruptedException {
        String text = "Chile and Peru signed a treaty on Monday." + CLEAR_SCREEN + " It ends a long dispute.\n";
        Files.writeString(folder.resolve("in.txt"), text);
        String clean = "cat in.txt | \"$JAVA\" -jar \"$JAR\" clean - --keep treaty --any-topic";

        assertThat(onTerminal(clean + "; " + clean + " >out.txt"))
                .contains("Monday.⎋[2J")
                .doesNotContain(CLEAR_SCREEN);
        assertThat(folder.resolve("out.txt")).content(UTF_8).isEqualTo(text);
    }

    @Test
    void helpFitsTheTerminalIfMessagesAreRedirected() throws IOException, InterruptedException {
        String help = onTerminal("stty cols 60; \"$LAUNCHER\" tokenize --help 2>/dev/null");

        assertThat(help.lines()).hasSizeGreaterThan(20).allMatch(line -> line.length() <= 70);
    }

    private String onTerminal(String command) throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/script")), "needs script");
        ProcessBuilder builder = new ProcessBuilder("/usr/bin/script", "-qec", command, "/dev/null")
                .directory(folder.toFile())
                .redirectInput(Path.of("/dev/null").toFile());
        builder.environment().put("JAVA", System.getProperty("java.home") + "/bin/java");
        builder.environment().put("JAR", Run.JAR.toString());
        builder.environment()
                .put(
                        "LAUNCHER",
                        Run.PROJECT.resolve("parasift").toAbsolutePath().toString());
        builder.environment().put("NO_COLOR", "1");
        Process process = builder.start();
        String shown = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(shown).isZero();
        return shown;
    }
}

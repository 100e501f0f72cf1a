package org.parasift.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Samples;

/** An output that names a descriptor or a pipe is written to, whatever the shell has connected to it. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class DescriptorsIT {
    private static final String CLEANED = Samples.TALKS + "\n";
    private static final String ORIGINAL = CLEANED + Samples.TEASER + "\n";

    @TempDir
    Path folder;

    private Path all;

    @BeforeEach
    void writeFiles() throws IOException {
        Files.writeString(folder.resolve("in.txt"), ORIGINAL);
        all = Files.writeString(folder.resolve("all.txt"), "earlier\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "parasift clean in.txt -o /dev/stdout >> all.txt",
                "parasift clean in.txt -o /dev/stderr 2>> all.txt",
                "parasift clean in.txt -o /dev/fd/7 7>> all.txt",
                "ln -s /proc/self/fd/1 link; parasift clean in.txt -o link >> all.txt",
                "ln -s /dev/stderr link; parasift clean in.txt -o link 2>> all.txt",
                "mkfifo pipe; cat pipe >> all.txt & parasift clean in.txt -o pipe; wait; test -p pipe"
            })
    void theEarlierContentStays(String command) throws Exception {
        assertThat(shell(command)).isZero();
        assertThat(all).hasContent("earlier\n" + CLEANED);
    }

    @Test
    void theShellContinuesAfterTheOutput() throws Exception {
        shell("{ echo before; parasift clean in.txt -o /dev/stdout; echo after; } > all.txt");
        assertThat(all).hasContent("before\n" + CLEANED + "after\n");
    }

    @Test
    void aLogIsAppendedWhenCleaningInPlace() throws Exception {
        assertThat(shell("parasift clean in.txt -o in.txt --removed /dev/stderr 2>> all.txt"))
                .isZero();
        assertThat(all).content().startsWith("earlier\n{").contains(Samples.TEASER);
        assertThat(folder).isDirectoryNotContaining("glob:**all-2.txt");
    }

    @Test
    void theSummaryStaysOutOfALogOfSeveralArticles() throws Exception {
        assertThat(shell("cp in.txt other.txt; parasift clean in.txt other.txt --removed /dev/stderr 2> all.txt"))
                .isZero();
        assertThat(Files.readAllLines(all)).isNotEmpty().allMatch(line -> line.startsWith("{"));
    }

    @Test
    void theSummaryStaysOutOfAReport() throws Exception {
        assertThat(shell("parasift evaluate \"$SEEDS\" --json /dev/stdout >> all.txt"))
                .isZero();
        assertThat(all).content().startsWith("earlier\n{").endsWith("}\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-o /dev/stdout >> in.txt", "-o /dev/fd/7 7< all.txt"})
    void aFileThatIsOnlyReadIsNotWritten(String output) throws Exception {
        assertThat(shell("parasift clean in.txt " + output)).isNotZero();
        assertThat(folder.resolve("in.txt")).hasContent(ORIGINAL);
        assertThat(all).hasContent("earlier\n");
    }

    private int shell(String command) throws IOException, InterruptedException {
        String function = "parasift() { \"$JAVA\" -XX:TieredStopAtLevel=1 -jar \"$JAR\" \"$@\"; }; ";
        ProcessBuilder shell = new ProcessBuilder("/bin/sh", "-c", function + command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("messages").toFile());
        shell.environment().put("JAVA", System.getProperty("java.home") + "/bin/java");
        shell.environment().put("JAR", Run.JAR.toString());
        shell.environment().put("SEEDS", Run.SEEDS.toAbsolutePath().toString());
        return shell.start().waitFor();
    }
}

package org.parasift.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Samples;

/** A table is cleaned once, even if its run in place is killed while the files get their final names. */
@DisabledOnOs(OS.WINDOWS)
class LastStepTest {
    private static final String CLEAN = "clean @/t.csv -o @/t.csv";

    @TempDir
    Path root;

    private Path table;

    @BeforeEach
    void writeTable() throws IOException {
        table = Files.writeString(root.resolve("t.csv"), Samples.csv());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --removed @/log", " --removed @/log.gz --rejects @/rejects.csv"})
    void resumeAfterTheReplacementOnlyPrintsTheUndoCommand(String options) throws IOException {
        killAfterReplacement(CLEAN + options);

        assertThat(resume(CLEAN + options).err()).contains("had already replaced it");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --removed @/log", " --removed @/log.gz --rejects @/rejects.csv"})
    void resumeBeforeTheReplacementContinuesTheSameLog(String options) throws IOException {
        killAfterReplacement(CLEAN + options);
        String cleaned = Files.readString(table);
        Files.move(table, root.resolve("t.csv.parasift.partial"));
        Files.writeString(table, Samples.csv());

        Run resumed = run(CLEAN + options + " --resume").succeeded();

        assertThat(table).hasContent(cleaned);
        assertFinished(resumed);
    }

    @Test
    void otherOptionsAreRefusedWithoutAdviceToCleanAgain() throws IOException {
        killAfterReplacement(CLEAN);

        Run run = run(CLEAN + " --any-topic --resume");

        assertThat(run.code()).isOne();
        assertThat(run.err()).contains("already cleaned in place").doesNotContain("omit --resume");
    }

    @Test
    void aNewTableIsNotTakenForTheCleanedOne() throws IOException {
        killAfterReplacement(CLEAN);
        Files.writeString(table, Samples.csv());

        assertThat(run(CLEAN + " --resume").err()).contains("start again without --resume");
        assertThat(run(CLEAN + " --resume").err()).contains("start again without --resume");
        assertThat(root.resolve("t.csv.parasift.removed")).content().contains("striker");
    }

    /** Leaves the files as they are while the run prints its summary. */
    private void killAfterReplacement(String command) throws IOException {
        Path checkpoint = root.resolve("t.csv.resume");
        Path saved = root.resolve("saved");
        Run.atMessage(root, "read      ", () -> Files.copy(checkpoint, saved), words(command))
                .succeeded();
        Files.move(saved, checkpoint);
    }

    private Run resume(String command) throws IOException {
        String cleaned = Files.readString(table);
        Run resumed = run(command + " --resume").succeeded();
        assertThat(table).hasContent(cleaned);
        assertFinished(resumed);
        return resumed;
    }

    private void assertFinished(Run resumed) {
        assertThat(root.toFile().list()).noneMatch(name -> name.matches(".*(-2.*|resume|partial)"));
        String undo = resumed.err().substring(resumed.err().lastIndexOf(" restore "));
        run(undo.lines().findFirst().orElseThrow().strip()).succeeded();
        assertThat(table).hasContent(Samples.csv());
    }

    private Run run(String command) {
        return Run.in(root, "", (Object[]) words(command));
    }

    private String[] words(String command) {
        return Stream.of(command.split(" ", -1))
                .map(word -> word.replace("@", root.toString()))
                .toArray(String[]::new);
    }
}

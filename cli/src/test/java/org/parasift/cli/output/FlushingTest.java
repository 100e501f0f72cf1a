package org.parasift.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Samples;

/** Observes flushes to disk with the JDK's flight recorder. A file that is flushed under its temporary name precedes the rename. */
@Tag("slow")
@DisabledOnOs(OS.WINDOWS)
class FlushingTest {
    @TempDir
    Path root;

    @BeforeEach
    void writeArticles() throws IOException {
        Path folder = Files.createDirectory(root.resolve("in"));
        Files.writeString(folder.resolve("a.txt"), Samples.TALKS + "\n" + Samples.TEASER);
        Files.writeString(folder.resolve("b.txt"), Samples.FOOTBALL);
    }

    @Test
    void contentRejectsAndLogAreOnDiskBeforeAFolderIsReplaced() throws IOException {
        assertThat(flushed("clean @/in --out-dir @/in --removed @/log --rejects @/rejects/"))
                .containsSubsequence(
                        "in/.parasift.pending/0",
                        "in/.parasift.pending/1",
                        "rejects/b.txt",
                        "log.parasift.partial",
                        "in/.parasift.pending/plan.parasift.partial",
                        "in");
        assertThat(flushed("restore @/in --out-dir @/in --removed @/log"))
                .containsSubsequence("in/.parasift.pending/0", "in/.parasift.pending/plan.parasift.partial", "in");
    }

    @Test
    void anOutputIsFlushedIfItReplacesAFile() throws IOException {
        assertThat(flushed("clean @/in/a.txt -o @/in/a.txt")).endsWith("in/a.txt.parasift.partial", "in");
        assertThat(flushed("clean @/in --out-dir @/out")).isEmpty();
        assertThat(flushed("clean @/in --out-dir @/out --any-topic")).containsExactly("out/b.txt.parasift.partial");
    }

    /** Returns the flushed files and folders in order, without checkpoints. */
    private List<String> flushed(String command) throws IOException {
        Path events = root.resolve("events.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            Object[] words = Stream.of(command.split(" "))
                    .map(word -> word.replace("@", root.toString()))
                    .toArray();
            Run run = Run.in(root, "", words);
            assertThat(run.code()).as(run.err()).isZero();
            recording.stop();
            recording.dump(events);
        }
        return RecordingFile.readAllEvents(events).stream()
                .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                .map(event -> String.valueOf(event.getString("path")))
                .filter(path -> path.startsWith(root + "/") && !path.endsWith(".resume.parasift.partial"))
                .map(path -> root.relativize(Path.of(path)).toString())
                .toList();
    }
}

package org.parasift.io.internal.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.io.internal.document.InputDocument;

class JobTest {
    private static final String RECORDS = """
            {"id": "a", "text": "The talks began."}
            {"id": "b", "text": "The talks went on."}
            {"id": "c", "text": "The talks ended."}
            """;

    @TempDir
    Path folder;

    private final List<String> processed = new ArrayList<>();

    @Test
    void aResumedJobProcessesOnlyTheUnfinishedRecords() throws IOException {
        assertThatIOException().isThrownBy(() -> writeIds(RECORDS, "ids", false, "c"));
        assertThat(folder.resolve("ids.txt")).doesNotExist();
        processed.clear();

        writeIds(RECORDS, "ids", true, "");

        assertThat(processed).containsExactly("c");
        assertThat(folder.resolve("ids.txt")).hasContent("a\nb\nc");
        assertThat(folder.resolve("ids.txt.resume")).doesNotExist();
    }

    @Test
    void aJobIsNotResumedWithOtherSettingsOrAnotherInput() {
        assertThatIOException().isThrownBy(() -> writeIds(RECORDS, "ids", false, "c"));

        assertThatThrownBy(() -> writeIds(RECORDS, "other", true, "")).hasMessageContaining("left by a run with other");
        assertThatThrownBy(() -> writeIds(RECORDS.replace("began", "opened"), "ids", true, ""))
                .hasMessageContaining("no longer has the records");
    }

    /** Writes the id of each record, and fails at one of them. */
    private void writeIds(String records, String settings, boolean resume, String failing) throws IOException {
        QuietContext context = new QuietContext(records);
        JobInput input = context.input("-");
        Optional<Path> file = Optional.of(folder.resolve("ids.txt"));
        Job.runResumable(
                context,
                input.names(),
                file,
                List.of(),
                resume,
                () -> settings,
                job -> job.records(input).run(InputDocument::id, (_, id) -> {
                    if (id.equals(failing)) {
                        throw new IOException("disk full");
                    }
                    processed.add(id);
                    job.out().write(id + "\n");
                }));
    }
}

package org.parasift.io.internal.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.problem.Problem;

class OutputFolderTest {
    @TempDir
    Path folder;

    /** Else the second record would replace the first in silence where both names are one file. */
    @Test
    void namesThatAreOneFileAreTakenOnce() throws IOException {
        Files.createFile(folder.resolve("case"));
        boolean caseCounts = !Files.exists(folder.resolve("CASE"));
        try (OutputFolder out = OutputFolder.open(folder, ".txt")) {
            assertThat(out.take("Iran.txt")).isTrue();
            assertThat(out.take("Iran.txt")).isFalse();
            assertThat(out.take("iran.txt")).isEqualTo(caseCounts);
        }
    }

    @Test
    void longIdsThatBeginAlikeHaveNamesOfTheirOwn() throws IOException {
        String address = "https://news.example/" + "world/".repeat(30);
        try (OutputFolder out = OutputFolder.open(folder, ".txt")) {
            assertThat(out.name(new InputDocument.Failed(address + "1", Problem.of("failed"))))
                    .isNotEqualTo(out.name(new InputDocument.Failed(address + "2", Problem.of("failed"))))
                    .hasSizeLessThan(100);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"दिन", "ข่าว", "می\u200Cرود", "cafe\u0301", "𠮷田"})
    void marksAndRareLettersStayInAName(String id) throws IOException {
        try (OutputFolder out = OutputFolder.open(folder, ".txt")) {
            assertThat(out.name(new InputDocument.Failed(id + "/1", Problem.of("failed"))))
                    .isEqualTo(id + "_1.txt");
            String shortened = out.name(new InputDocument.Failed("x" + id.repeat(100), Problem.of("failed")));
            assertThat(StandardCharsets.UTF_8.newEncoder().canEncode(shortened)).isTrue();
            assertThat(shortened.getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(240);
        }
    }

    @Test
    void aFileWithTheSameContentOnlyGetsANewDate() throws IOException {
        Path file = Files.writeString(folder.resolve("a.txt"), "same");
        Path link = Files.createLink(folder.resolve("link"), file);
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        try (OutputFolder out = OutputFolder.open(folder, ".txt")) {
            out.write("a.txt", "same".getBytes(StandardCharsets.UTF_8));
            assertThat(Files.getLastModifiedTime(link).toMillis()).isPositive();
            out.write("a.txt", "some".getBytes(StandardCharsets.UTF_8));
        }
        assertThat(file).hasContent("some");
        assertThat(link).hasContent("same");
    }

    @Test
    void whereLetterCaseDoesNotCountAccentsMayBeComposedToo() {
        assertThat(OutputFolder.key("Z\u00DCRICH.txt", false)).isEqualTo(OutputFolder.key("zu\u0308rich.txt", false));
        assertThat(OutputFolder.key("Iran.txt", true)).isNotEqualTo(OutputFolder.key("iran.txt", true));
    }
}

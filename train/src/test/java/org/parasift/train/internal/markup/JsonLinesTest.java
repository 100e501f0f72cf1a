package org.parasift.train.internal.markup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JsonLinesTest {
    @TempDir
    private Path folder = Path.of("");

    @Test
    void skipsAByteOrderMarkAndCountsBlankLines() throws IOException {
        Path file = Files.writeString(folder.resolve("a.jsonl"), "\uFEFF{\"id\":\"Å\"}\r\n\r\n{\"id\":\"战\"}");
        Map<Long, String> ids = new HashMap<>();
        JsonLines.read(
                file,
                List.of("id"),
                new HashMap<>(),
                (json, line) -> ids.put(line, json.path("id").asText()));
        assertThat(ids).isEqualTo(Map.of(1L, "Å", 3L, "战"));
    }

    @Test
    void malformedUtf8IsReportedWithItsLineButReplacedInLabelledPages() throws IOException {
        Path file = Files.writeString(
                folder.resolve("a.jsonl"), "{\"id\":\"a\"}\n{\"id\":\"é\"}\n", StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> JsonLines.read(file, List.of(), new HashMap<>(), (json, line) -> {}))
                .hasMessageContaining("a.jsonl:2: not UTF-8");
        assertThat(LabelledPage.readLines(
                        file, List.of(), json -> json.path("id").asText()))
                .containsExactly("a", "\uFFFD");
    }
}

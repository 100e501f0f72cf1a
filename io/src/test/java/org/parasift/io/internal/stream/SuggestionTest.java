package org.parasift.io.internal.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuggestionTest {
    private static final List<String> VERBS = List.of("train", "evaluate", "classify", "clean", "explain", "--lenient");

    @ParameterizedTest
    @CsvSource({
        "clasify, classify",
        "trian, train",
        "Evaluate, evaluate",
        "class, classify",
        "--lenien, --lenient",
        "frobnicate,",
        "ex, ",
        "cl, ",
        "'',"
    })
    void theNearestNameIsSuggestedIfItIsNear(String typed, String meant) {
        assertThat(Suggestion.of(typed, VERBS).orElse(null)).isEqualTo(meant);
    }

    @Test
    void theWrongPartOfAPathIsReplaced(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                Files.createDirectory(folder.resolve("articles")).resolve("monday.csv"), "x");
        assertThat(Suggestion.of(folder.resolve("articles/mnoday.csv"))).contains(file);
        assertThat(Suggestion.of(folder.resolve("artcles/monday.csv"))).contains(file);
        assertThat(Suggestion.of(folder.resolve("articles/tuesday.csv"))).isEmpty();
        assertThat(Suggestion.of(folder.resolve("b.csv"))).isEmpty();
    }
}

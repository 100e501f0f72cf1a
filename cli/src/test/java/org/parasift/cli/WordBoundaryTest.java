package org.parasift.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Without the flag U, a regular expression's word boundary knows only ASCII letters, so it finds the English "to" in the
 * Vietnamese "toàn". The models were trained with boundaries that know all letters.
 */
class WordBoundaryTest {
    private static final Pattern ASCII_BOUNDARY = Pattern.compile("(?<!\\(\\?U:|\\\\)\\\\\\\\[bB]");

    @ParameterizedTest
    @ValueSource(strings = {"core", "features", "classify", "io", "train", "builder"})
    void everyBoundaryKnowsAllLetters(String module) throws IOException {
        List<Path> sources;
        try (Stream<Path> files = Files.walk(Run.PROJECT.resolve(module).resolve("src/main/java"))) {
            sources = files.filter(Files::isRegularFile).toList();
        }
        assertThat(sources).isNotEmpty();
        for (Path source : sources) {
            assertThat(Files.readAllLines(source))
                    .filteredOn(line -> !line.contains("(?iU)") && !line.contains(".replace("))
                    .filteredOn(ASCII_BOUNDARY.asPredicate())
                    .as("%s: write (?U:\\\\b)", source)
                    .isEmpty();
        }
    }
}

package org.parasift.cli.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.parasift.cli.Run;

/** A top-level type of a library becomes public, or stops being so, only together with the committed list. */
class PublicTypesTest {
    private static final List<String> LIBRARIES = List.of("core", "features", "classify", "io", "train", "spark");
    private static final Pattern PUBLIC = Pattern.compile("(?m)^public ");

    @Test
    void thePublicTypesOutsideInternalPackagesAreTheListedOnes() throws IOException {
        List<String> found = new ArrayList<>();
        for (String library : LIBRARIES) {
            found.addAll(publicTypes(Run.PROJECT.resolve(library).resolve("src/main/java")));
        }
        List<String> listed = Files.readAllLines(Run.PROJECT.resolve("cli/src/test/resources/public-types.txt"));

        assertThat(listed).isSorted();
        assertThat(found)
                .filteredOn(type -> !listed.contains(type))
                .as("public, but not listed")
                .isEmpty();
        assertThat(listed)
                .filteredOn(type -> !found.contains(type))
                .as("listed, but not public")
                .isEmpty();
    }

    private static List<String> publicTypes(Path sources) throws IOException {
        List<String> types = new ArrayList<>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                String name = sources.relativize(file)
                        .toString()
                        .replaceAll("[/\\\\]", ".")
                        .replaceFirst("\\.java$", "");
                if (!name.contains(".internal.")
                        && PUBLIC.matcher(Files.readString(file)).find()) {
                    types.add(name);
                }
            }
        }
        return types;
    }
}

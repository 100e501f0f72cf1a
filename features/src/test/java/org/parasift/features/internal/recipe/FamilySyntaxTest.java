package org.parasift.features.internal.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.parasift.features.internal.family.FeatureFamily;

class FamilySyntaxTest {
    /** The vector table is in another module, so the consumer tests in {@code dist} check that family. Stop words have their own test. */
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"VECTORS", "STOP"})
    void aFamilyParsesItsOwnLineWithAndWithoutOptionalParameters(FamilySyntax syntax) {
        String full = syntax.usage().replaceAll("[\\[\\]]", "");
        assertThat(family(full).line()).isEqualTo(full);
        FeatureFamily least = family(syntax.usage().replaceAll(" \\[.*]", ""));
        assertThat(family(least.line())).isEqualTo(least);
    }

    @Test
    void theGuideListsEveryFamilyExceptThoseOfTreeModels() throws IOException {
        String guide = Files.readString(Path.of("../docs/guides/features.md"));
        List<String> listed = Pattern.compile("(?m)^\\| `([^`]+)` \\|")
                .matcher(guide)
                .results()
                .map(row -> row.group(1))
                .toList();
        assertThat(listed)
                .containsExactlyInAnyOrderElementsOf(Arrays.stream(FamilySyntax.values())
                        .takeWhile(family -> family != FamilySyntax.MEANING)
                        .map(FamilySyntax::usage)
                        .toList());
    }

    private static FeatureFamily family(String line) {
        return Recipe.parse("recipe 1; " + line).families().get(0);
    }
}

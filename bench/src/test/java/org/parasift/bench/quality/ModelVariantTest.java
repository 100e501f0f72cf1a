package org.parasift.bench.quality;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.train.internal.settings.Settings;

class ModelVariantTest {
    private static final String HIDDEN = "second-stage.boilerplate.hidden-columns";

    private final Settings reference = ModelVariant.reference();
    private final List<ModelVariant> variants = ModelVariant.byKind(reference, Settings.defaults()).values().stream()
            .flatMap(List::stream)
            .toList();

    @Test
    void everyVariantHasOtherSettings() {
        assertThat(variants)
                .extracting(variant -> variant.settings().manifest())
                .doesNotHaveDuplicates();
    }

    @Test
    void everyPatternHidesAColumnThatTheReferenceUses() throws IOException {
        List<String> used = Files.readAllLines(Path.of("../train/src/test/resources/tree-columns.txt")).stream()
                .filter(reference.pattern(HIDDEN).asMatchPredicate().negate())
                .toList();
        assertThat(variants)
                .map(variant -> variant.settings().pattern(HIDDEN))
                .filteredOn(hidden ->
                        !hidden.pattern().equals(reference.pattern(HIDDEN).pattern()))
                .hasSizeGreaterThan(10)
                .allMatch(hidden -> used.stream().anyMatch(hidden.asMatchPredicate()));
    }
}

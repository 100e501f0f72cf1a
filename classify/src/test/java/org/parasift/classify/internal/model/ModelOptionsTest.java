package org.parasift.classify.internal.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.entry;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.Models;

class ModelOptionsTest {
    private final ModelImpl model = ModelImpl.of(Models.articles()
            .withPolicy(new DecisionPolicy("spam", 0.25, 0.75))
            .withBuiltInMarkup()
            .withDropThreshold(0.5));

    @Test
    void aNewManifestKeepsTheOptionsThatItDoesNotMention() {
        ModelImpl changed = model.withManifest(Map.of("seed", "1"));
        assertThat(changed.metadata().options().usesMarkup()).isTrue();
        assertThat(changed.metadata().options()).isEqualTo(model.metadata().options());
        assertThat(changed.manifest())
                .containsExactly(
                        entry("markup", "built-in"),
                        entry("markup.release", "0.4.0"),
                        entry("seed", "1"),
                        entry("topicFilter.dropThreshold", "0.75"));
    }

    @Test
    void aNewManifestSetsTheOptionsThatItMentions() {
        ModelImpl changed = model.withManifest(Map.of("markup", "none", "topicFilter.dropThreshold", "0.60"));
        assertThat(changed.metadata().options().usesMarkup()).isFalse();
        assertThat(changed.metadata().options().topicPolicy(changed.policy()).drop())
                .isEqualTo(0.6);
        assertThat(changed.manifest()).contains(entry("markup", "none"), entry("topicFilter.dropThreshold", "0.60"));
        assertThat(changed.withBuiltInMarkup().metadata().options().usesMarkup())
                .isTrue();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> model.withManifest(Map.of("topicFilter.dropThreshold", "high")));
    }

    @Test
    void theTopicFilterKeepsItsFirstThreshold() {
        ModelImpl moved = model.withDropThreshold(0.3);
        assertThat(moved.metadata().options().topicPolicy(moved.policy()).drop())
                .isEqualTo(0.75);
    }

    @Test
    void aModelFileStoresTheOptions() throws IOException {
        Model read = ModelFile.read(new ByteArrayInputStream(ModelSections.bytes(model)));
        assertThat(ModelImpl.of(read).metadata().options())
                .isEqualTo(model.metadata().options())
                .isNotEqualTo(ModelOptions.NONE);
    }
}

package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class BuiltInMarkupTest {
    @Test
    void aNewModelUsesTheCurrentMarkupModel() {
        Model model = ParagraphClassifier.builtIn().model().withBuiltInMarkup();
        assertThat(MarkupModel.builtInFor(model.manifest())).isSameAs(MarkupModel.builtIn());
    }

    @Test
    void aModelOfAnEarlierReleaseKeepsItsMarkupModel() {
        assertThat(MarkupModel.builtInFor(Map.of("markup", "built-in")).manifest())
                .isNotEmpty()
                .isNotEqualTo(MarkupModel.builtIn().manifest());
    }
}

package org.parasift.classify.internal.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelOptions;
import org.parasift.classify.internal.parts.markup.MarkupModel;

class BuiltInMarkupTest {
    @Test
    void aNewModelUsesTheCurrentMarkupModel() {
        Model model = ParagraphClassifier.builtIn().model().withBuiltInMarkup();
        assertThat(MarkupModel.builtInFor(
                        ModelImpl.of(model).metadata().options().markupRelease()))
                .isSameAs(MarkupModel.builtIn());
    }

    @Test
    void theMarkupModelThatStoredModelsReferToIsUnchanged() throws Exception {
        try (InputStream file = MarkupModel.class.getResourceAsStream("/org/parasift/classify/markup.psm")) {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(file.readAllBytes());
            assertThat(HexFormat.of().formatHex(hash))
                    .as(
                            "markup.psm of release %s; to replace it, see builder/docs/retraining.md",
                            ModelOptions.CURRENT_MARKUP)
                    .isEqualTo("7b266a834aa91b75daebe1ac793866e802e80a7178fdda885bd2c34e3f207cf0");
        }
    }

    @Test
    void aModelOfAnEarlierReleaseKeepsItsMarkupModel() {
        assertThat(MarkupModel.builtInFor(ModelOptions.NONE
                                .updatedFrom(Map.of("markup", "built-in"))
                                .markupRelease())
                        .manifest())
                .isNotEmpty()
                .isNotEqualTo(MarkupModel.builtIn().manifest());
    }
}

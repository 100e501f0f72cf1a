package org.parasift.train.internal.labelling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.internal.tuning.TopicCounts;

class ModelSavingTest {
    @Test
    void aFilterThatLosesMoreRelevantArticlesNeedsConfirmation() {
        assertThat(objection(new TopicCounts(8, 0, 2, 3, 3, 0)))
                .contains("loses 2 of 8 relevant articles instead of 0");
        assertThat(objection(new TopicCounts(8, 2, 2, 3, 3, 0))).isEmpty();
    }

    private static Optional<String> objection(TopicCounts counts) {
        Model model = ParagraphClassifier.builtIn().model();
        Map<String, String> manifest = new TreeMap<>(model.manifest());
        counts.addTo(manifest);
        return ModelSaving.objection(model.withManifest(manifest), Optional.empty());
    }
}

package org.parasift.train.internal.eval;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Decision;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;

class PredictionsTest {
    @Test
    @Tag("model")
    void aThresholdRemovesWhatThePredictionsSayDespiteTheLabelForOffTopicParagraphs() {
        Model model = ParagraphClassifier.builtIn().model();
        List<Example> rows = Stream.of("I like pizza.", "Sanctions don't work.", "Subscribe to our newsletter")
                .map(text -> Example.ofText(text, text, "spam", ""))
                .toList();
        List<Prediction> predictions =
                Predictions.forAnyThreshold(model, Prediction.of(ParagraphClassifier.of(model), model.labels(), rows));

        Model strict = model.withDropThreshold(0.5);
        for (Prediction row : predictions) {
            Decision actual = ParagraphClassifier.of(strict)
                    .classify(row.example().input())
                    .get(0)
                    .decision();
            assertThat(row.decision(model.labels(), strict.policy())).isEqualTo(actual);
        }
    }
}

package org.parasift.classify.internal.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.Outcome;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Probabilities;
import org.parasift.classify.Verdict;
import org.parasift.text.Paragraph;

class OutcomeTest {
    private static final Probabilities ANY =
            ParagraphClassifier.builtIn().classifyText("").probabilities();

    @Test
    void theShareOfTheTextDecides() {
        assertThat(Predictions.outcomeOf(dropped(Basis.PARAGRAPH, 50, 100), 0)).isEqualTo(Outcome.USUAL);
        assertThat(Predictions.outcomeOf(dropped(Basis.PARAGRAPH, 51, 100), 0)).isEqualTo(Outcome.MOSTLY_DROPPED);
        assertThat(Predictions.outcomeOf(dropped(Basis.SUBJECT, 100, 100), 0)).isEqualTo(Outcome.EMPTIED);
        assertThat(Predictions.outcomeOf(dropped(Basis.UNKNOWN_LANGUAGE, 0, 100), 0))
                .isEqualTo(Outcome.UNKNOWN_LANGUAGE);
    }

    @Test
    void anArticleIsKeptWholeIfTooLittleWouldStay() {
        assertThat(Predictions.outcomeOf(dropped(Basis.PARAGRAPH, 70, 100), 0.3))
                .isEqualTo(Outcome.MOSTLY_DROPPED);
        assertThat(Predictions.outcomeOf(dropped(Basis.PARAGRAPH, 71, 100), 0.3))
                .isEqualTo(Outcome.KEPT_WHOLE);
    }

    /** Verdicts on paragraphs of one char each. */
    private static List<Verdict> dropped(Basis basis, int dropped, int all) {
        List<Verdict> verdicts = new ArrayList<>();
        for (int i = 0; i < all; i++) {
            Decision decision = i < dropped ? Decision.DROP : Decision.KEEP;
            verdicts.add(new Verdict(new Paragraph(i, 0, 2 * i, 2 * i + 1), "spam", 0.5, decision, ANY, basis));
        }
        return verdicts;
    }
}

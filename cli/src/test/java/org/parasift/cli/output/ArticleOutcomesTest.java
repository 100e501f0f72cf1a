package org.parasift.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Probabilities;
import org.parasift.classify.Verdict;
import org.parasift.text.Paragraph;

@SuppressWarnings("deprecation") // covers the released method too
class ArticleOutcomesTest {
    private static final Probabilities ANY =
            ParagraphClassifier.builtIn().classifyText("").probabilities();

    @Test
    void theShareOfTheTextDecides() {
        ArticleOutcomes losses = new ArticleOutcomes(0);
        assertThat(losses.add(dropped(Basis.PARAGRAPH, 50, 100))).isEqualTo(ArticleOutcomes.Outcome.USUAL);
        assertThat(losses.add(dropped(Basis.PARAGRAPH, 51, 100))).isEqualTo(ArticleOutcomes.Outcome.MOSTLY_DROPPED);
        assertThat(losses.add(dropped(Basis.SUBJECT, 100, 100))).isEqualTo(ArticleOutcomes.Outcome.EMPTIED);
        assertThat(losses.add(dropped(Basis.UNKNOWN_LANGUAGE, 0, 100)))
                .isEqualTo(ArticleOutcomes.Outcome.UNKNOWN_LANGUAGE);
    }

    @Test
    void anArticleIsKeptWholeIfTooLittleWouldStay() {
        ArticleOutcomes losses = new ArticleOutcomes(0.3);
        assertThat(losses.add(dropped(Basis.PARAGRAPH, 70, 100))).isEqualTo(ArticleOutcomes.Outcome.MOSTLY_DROPPED);
        assertThat(losses.add(dropped(Basis.PARAGRAPH, 71, 100))).isEqualTo(ArticleOutcomes.Outcome.KEPT_WHOLE);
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

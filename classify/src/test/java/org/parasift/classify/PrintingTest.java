package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.text.Paragraph;

class PrintingTest {
    private static final Probabilities PROBABILITIES =
            new Probabilities(List.of("on-topic", "spam"), new double[] {0.08749, 0.91251});
    private static final Verdict VERDICT =
            new Verdict(new Paragraph(0, 0, 0, 5), "spam", 0.91251, Decision.DROP, PROBABILITIES);

    @Test
    void aPredictionShowsItsLabelProbabilityAndDecision() {
        assertThat(VERDICT).hasToString("spam 0.913 (DROP)");
        assertThat(PROBABILITIES).hasToString("on-topic 0.087, spam 0.913");
    }

    @Test
    void aBlankTextHasNoLabelAndNoReasons() {
        assertThat(ParagraphClassifier.of(Models.articles()).explainText(" ")).hasToString("no label (KEEP)");
    }

    @Test
    void anExplanationListsTheStrongestReasonsFirst() {
        List<Reason> reasons = List.of(new Reason("bias", 1, -0.5), new Reason("word:share", 1, 2.845));
        assertThat(new Explanation(VERDICT, "spam", 0, 2.345, reasons)).hasToString("""
                spam 0.913 (DROP), score +2.345 for spam
                  +2.845  word:share
                  -0.500  bias""");
    }

    @Test
    void aLongExplanationSumsUpItsWeakestReasons() {
        List<Reason> reasons = IntStream.rangeClosed(1, 12)
                .mapToObj(i -> new Reason("word:" + i, 1, i))
                .toList();
        assertThat(new Explanation(VERDICT, "spam", 0, 78, reasons).toString())
                .hasLineCount(12)
                .endsWith("  +3.000  word:3\n  +3.000  (2 more)");
    }

    @Test
    void aCleanedArticleIsSummarized() {
        String text =
                "India and China agreed on Monday to withdraw their troops from the disputed border.\nShare this article";
        assertThat(StoredNetwork.cleaner().drop("share this").clean(text))
                .hasToString("removed 1 of 2 paragraphs; outcome usual, topic on-topic, language en");
    }
}

package org.parasift.train.internal.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.route.Objections.Change;
import org.parasift.train.internal.tuning.CleaningLabels;

class ObjectionsTest {
    private static final int SPAM_ROWS = 100;
    private static final List<Example> ROWS = IntStream.range(0, SPAM_ROWS + 400)
            .mapToObj(i -> Example.ofText("row " + i, "Text " + i, i < SPAM_ROWS ? "spam" : "on-topic", ""))
            .toList();

    private final Objections objections = new Objections(
            "built-in",
            CleaningLabels.STANDARD,
            new SamplingUnits(
                    "article",
                    IntStream.range(0, ROWS.size())
                            .boxed()
                            .collect(Collectors.toMap(i -> ROWS.get(i).article().id(), i -> i))),
            1);

    /** Predicts spam for so many of the 100 spam rows, and of the 400 story rows. */
    private static List<Prediction> removing(int spam, int story) {
        return IntStream.range(0, ROWS.size())
                .mapToObj(i -> (i < SPAM_ROWS ? i < spam : i < SPAM_ROWS + story)
                        ? new Prediction(ROWS.get(i), "spam", List.of(0.0, 1.0))
                        : new Prediction(ROWS.get(i), "on-topic", List.of(1.0, 0.0)))
                .toList();
    }

    private Optional<String> onArticles(List<Prediction> before, List<Prediction> after) {
        return objections.worseOnArticles(new Change(before, after));
    }

    private Optional<String> onTexts(List<Prediction> before, List<Prediction> after) {
        return objections.worseOnTexts(new Change(before, after), new Change(before, after));
    }

    @Test
    void aLossWithinTheNoiseIsAccepted() {
        assertThat(onArticles(removing(80, 0), removing(78, 1))).isEmpty();
        assertThat(onTexts(removing(80, 0), removing(78, 3))).isEmpty();
    }

    @Test
    void aClearlyLowerF1IsRefused() {
        assertThat(onArticles(removing(80, 0), removing(50, 0)).orElseThrow())
                .contains("spam F1 of 0.667 instead of 0.889");
        assertThat(onTexts(removing(80, 0), removing(50, 0))).isPresent();
    }

    @Test
    void lostStoryIsRefusedUnlessAClearGainJustifiesIt() {
        assertThat(onArticles(removing(80, 0), removing(84, 4)).orElseThrow()).contains("drops 4 of 400 story");
        assertThat(onTexts(removing(80, 0), removing(88, 8))).isPresent();
        assertThat(onArticles(removing(40, 0), removing(95, 4))).isEmpty();
        assertThat(onArticles(removing(40, 0), removing(95, 12))).isPresent();
        assertThat(onTexts(removing(40, 0), removing(95, 12))).isEmpty();
    }

    @Test
    void betterLabelsMakeUpForFewerRemovals() {
        Change labels = new Change(removing(60, 0), removing(95, 0));

        assertThat(objections.worseOnTexts(labels, new Change(removing(60, 0), removing(40, 0))))
                .isEmpty();
    }

    @Test
    void labelsSeemReversedOnlyIfTheStoryHasClearlyMoreSpam() {
        assertThat(objections.reversedLabels(removing(2, 160)).orElseThrow())
                .contains("160 of 400 rows labelled on-topic", "2 of 100 labelled spam");
        assertThat(objections.reversedLabels(removing(48, 210))).isEmpty();
        assertThat(objections.reversedLabels(removing(0, 4))).isEmpty();
    }
}

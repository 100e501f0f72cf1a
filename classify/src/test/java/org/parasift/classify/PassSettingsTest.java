package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.parasift.classify.HandSetPass.ADVERT;
import static org.parasift.classify.HandSetPass.HEADLINE;
import static org.parasift.classify.HandSetPass.MODEL;
import static org.parasift.classify.HandSetPass.SPORT;
import static org.parasift.classify.HandSetPass.STORY;
import static org.parasift.classify.HandSetPass.TRAFFIC;
import static org.parasift.classify.HandSetPass.article;
import static org.parasift.classify.HandSetPass.cleaner;
import static org.parasift.classify.HandSetPass.model;
import static org.parasift.classify.HandSetPass.reasons;
import static org.parasift.classify.HandSetPass.tuned;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.parts.settings.PassSetting;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.text.ParagraphSplitter;

/** Tests what the numbers in a model file change in the pass for unrelated paragraphs. */
class PassSettingsTest {

    private static final String QUESTION = "Can the ceasefire hold once the observers have gone home?";

    private static Model with(PassSetting setting, double value) {
        return NetworkModel.of(MODEL).withParts(parts -> parts.withSettings(PassSettings.DEFAULT.with(setting, value)));
    }

    private static Explanation answer(Model model) {
        return ParagraphClassifier.of(model).explain(ParagraphSplitter.split("", article(QUESTION, ADVERT)), 3);
    }

    @Test
    void strongEvidenceOutweighsABoundedPenalty() {
        Explanation unprotected = answer(with(PassSetting.ANSWER, 0));
        Explanation penalized = answer(with(PassSetting.ANSWER, 1));

        assertThat(answer(MODEL).verdict().decision()).isEqualTo(Decision.REVIEW);
        assertThat(penalized.verdict().decision()).isEqualTo(Decision.DROP);
        assertThat(penalized.score()).isEqualTo(unprotected.score() - 1);
        assertThat(penalized.reasons()).contains(new Reason("unrelated:protected", 1, -1));
    }

    @Test
    void aLabelledAnswerIsProtectedLikeAQuotation() {
        ArticleCleaner cleaner = cleaner(with(PassSetting.ANSWER, 0));

        assertThat(reasons(cleaner, article(QUESTION, "A: " + ADVERT))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"  • ", "•", "· ", "▪\t", "– "})
    void onlyANewModelRemovesTheHeadlineAfterABullet(String bullet) {
        ArticleCleaner cleaner = cleaner(with(PassSetting.BULLETED_HEADLINE, 20));
        String text = article(bullet + HEADLINE);

        assertThat(reasons(cleaner, text)).containsExactly("repeats earlier text");
        assertThat(reasons(cleaner, bullet + article(HEADLINE)))
                .as("the headline after an item of a menu")
                .isEmpty();
        assertThat(reasons(cleaner, article(bullet + HEADLINE + " again"))).isEmpty();
        assertThat(reasons(cleaner(MODEL), text)).isEmpty();
    }

    @Test
    void onlyANewModelRemovesAShortCopyOfTheLineAbove() {
        Model model = with(PassSetting.TABLE_LINES, 2);
        String text = article("A fragile peace", "A fragile peace");

        assertThat(reasons(cleaner(model), text)).containsExactly("repeats earlier text");
        assertThat(reasons(cleaner(MODEL), text)).isEmpty();
        assertThat(ModelSections.version(model)).isEqualTo(12);
    }

    @Test
    void aFirstSentenceMayReturnAsAKeyPoint() {
        String text = String.join("\n", STORY, TRAFFIC, "• " + STORY);

        assertThat(reasons(cleaner(with(PassSetting.BULLETED_HEADLINE, 20)), text))
                .isEmpty();
    }

    @Test
    void aQuotedNameIsNoQuotation() {
        ArticleCleaner cleaner = cleaner(with(PassSetting.QUOTED_NAME, 0));

        assertThat(reasons(cleaner, article("“Lucky Star” is here. " + ADVERT))).containsExactly("advertisement");
        assertThat(reasons(cleaner, article("“Play now,” it said. " + ADVERT))).isEmpty();
        assertThat(reasons(cleaner, article("“Play now” was the slogan. " + ADVERT)))
                .isEmpty();
        assertThat(reasons(cleaner, article("'" + ADVERT + "'"))).isEmpty();
    }

    @Test
    void onlyASectionOnSoftNewsProtectsWhatFollowsIt() {
        ArticleCleaner cleaner = cleaner(with(PassSetting.SECTIONS, 0));

        assertThat(reasons(cleaner, article("Sport", TRAFFIC, SPORT))).isEmpty();
        assertThat(reasons(cleaner, article("Business", TRAFFIC, SPORT))).hasSize(1);
        assertThat(reasons(cleaner, article(SPORT, "Culture", TRAFFIC))).hasSize(1);
    }

    @Test
    void anArticleOnAnotherTopicLosesOnlyAdvertisementsAndWhatWasTaught() {
        Model model = with(PassSetting.SOFT_NEWS_TOPIC, 0.5);
        String local = String.join(
                "\n",
                "Road works begin in the town centre",
                TRAFFIC,
                SPORT,
                ADVERT,
                "Buses will stop outside the library, and the school will open an hour later than usual.");

        assertThat(reasons(cleaner(MODEL), local)).hasSize(2);
        assertThat(reasons(cleaner(model), article(SPORT, ADVERT))).hasSize(2);
        assertThat(reasons(cleaner(model), local)).containsExactly("advertisement");
        assertThat(cleaner(model).clean(local).verdicts().get(2).decision()).isEqualTo(Decision.KEEP);
        assertThat(reasons(cleaner(tuned(model, "football", 100)), local))
                .containsExactly("resembles text labelled as spam", "advertisement");
    }

    @Test
    void theSettingsAreStoredInFormatVersion9() {
        Model model = with(PassSetting.ANSWER, 1);

        assertThat(ModelSections.version(model)).isEqualTo(9);
        assertThat(answer(ModelSections.parse(ModelSections.bytes(model)))).isEqualTo(answer(model));
    }

    @Test
    void anUnknownOrUnboundedSettingIsRefused() {
        assertThatThrownBy(() -> PassSettings.of(Map.of("ending.colour", 1.0)))
                .hasMessageContaining("'ending.colour' is unknown");
        assertThatThrownBy(() -> with(PassSetting.ANSWER, Double.NaN)).hasMessageContaining("answer-penalty is NaN");
    }
}

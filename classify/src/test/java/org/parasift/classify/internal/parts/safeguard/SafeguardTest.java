package org.parasift.classify.internal.parts.safeguard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.parasift.classify.internal.parts.safeguard.Protection.Kind;
import org.parasift.classify.internal.parts.settings.PassSetting;
import org.parasift.classify.internal.parts.settings.PassSettings;

class SafeguardTest {
    private static final String HEADLINE = "Peru reopens border bridge";
    private static final String STORY = "The bridge reopened on Monday.";
    private static final String SPAM = "The cup final ended in a draw.";
    private static final PassSettings SETTINGS = PassSettings.of(Map.of(
            PassSetting.MIN_PENALTY.key(), 1.0,
            PassSetting.QUOTATION.key(), 20.0,
            PassSetting.ANSWER.key(), 2.5,
            PassSetting.BULLET.key(), 0.0,
            PassSetting.PITCH_OTHER_TOPIC.key(), 6.0,
            PassSetting.PITCH_ANY_TOPIC.key(), 3.5));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SOFT   | The bridge reopened.       | The final was a draw.         |
            SOFT   | The bridge reopened.       | A draw in the final           | HEADING
            SOFT   | The bridge reopened.       | “The final was a draw.”       | QUOTATION
            SOFT   | He said: “It is open.      | The final was a draw.         | QUOTATION
            AD     | The bridge reopened.       | “Sun Oil” is cheap this year. | QUOTED_NAME
            AD     | The bridge reopened.       | A: The final was a draw.      | INTRODUCED
            AD     | Who won the final?         | The final was a draw.         | ANSWER
            AD     | We need help, she said.    | Send a gift today.            | CALL_TO_ACT
            AD     | We need help, she said.    | Send 20 dollars today.        |
            PITCH  | We need help, she said.    | Send a gift today.            | SPEECH_OR_ADVICE
            PITCH  | The sign read:             | Send a gift today.            | INTRODUCED QUOTED_MESSAGE
            SOFT   | The bridge reopened.       | • The final was a draw.       | BULLET
            AD     | The bridge reopened.       | • Send a gift today.          |
            ENDING | The bridge reopened.       | • Send a gift today.          | BULLET
            ENDING | The bridge reopened.       | “Send a gift today.”          |
            SOFT   | Sport                      | The final was a draw.         | SECTIONS OWN_SECTION BELOW_HEADING
            SOFT   | In business, oil was up.   | The final was a draw.         | SECTIONS
            NOTICE | The bridge reopened.       | Comments are closed.          | ANY_NOTICE
            SINGLE | The bridge reopened.       | Send tanks, Kyiv begs Berlin  | REPORTED_APPEAL
            SINGLE | The bridge reopened.       | Send cash, no questions asked |
            """)
    void aParagraphGetsTheSafeguardsOfItsFormAndPass(
            Guarded pass, String previous, String text, @Nullable String expected) {
        assertThat(protecting(last(HEADLINE, previous, text), pass)).isEqualTo(expected == null ? "" : expected);
    }

    @Test
    void aTextOfEntriesProtectsSoftNewsButNoAdvertisement() {
        Suspect inRoundUp = last("Morning briefing", STORY, SPAM);
        Suspect inLiveBlog = last("9:05 " + STORY, "9:30 " + STORY, "9:45 " + SPAM);

        assertThat(protecting(inRoundUp, Guarded.SOFT)).isEqualTo("ROUND_UP");
        assertThat(protecting(last("Peru this week", STORY, SPAM), Guarded.SOFT))
                .isEqualTo("THIS_WEEK");
        assertThat(protecting(inLiveBlog, Guarded.SOFT)).isEqualTo("LIVE_BLOG");
        assertThat(protecting(inRoundUp, Guarded.AD)).isEmpty();
        assertThat(protecting(inLiveBlog, Guarded.PITCH)).isEmpty();
    }

    @Test
    void theGreatestPenaltyCounts() {
        assertThat(Safeguards.protection(last(HEADLINE, "Who won?", "“" + SPAM + "”"), Guarded.SOFT, SETTINGS))
                .isEqualTo(new Protection(Kind.STORY_FORM, 1, 20));
    }

    @Test
    void thePenaltyForASpeechIsAddedToThatOfAPitch() {
        assertThat(Safeguards.protection(last(HEADLINE, "What should we do?", "Give today."), Guarded.PITCH, SETTINGS))
                .isEqualTo(new Protection(Kind.STORY_FORM, 1, 8.5));
    }

    @Test
    void aReportedAppealHasAnExactPenalty() {
        assertThat(Safeguards.protection(Suspect.alone("Send tanks, Kyiv begs Berlin"), Guarded.SINGLE, SETTINGS))
                .isEqualTo(new Protection(Kind.STORY_FORM, 3.5, 3.5));
    }

    @Test
    void aPenaltyOfZeroSwitchesASafeguardOffExceptForTheEnding() {
        Suspect item = last(HEADLINE, STORY, "• " + SPAM);

        assertThat(Safeguards.protection(item, Guarded.SOFT, SETTINGS)).isEqualTo(Protection.NONE);
        assertThat(Safeguards.protect(item, Guarded.ENDING)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void everyWordlistIsInTheResourceWithItsReferencesResolved(Wordlist list) {
        assertThat(list.matcher("").pattern().pattern()).doesNotContainPattern("<[a-z-]+>");
        assertThat(list.isIn("")).as("has an empty alternative").isFalse();
    }

    private static Suspect last(String... paragraphs) {
        return Suspect.at(
                StoryForm.ofAll(List.of(paragraphs)::get, paragraphs.length, any -> false),
                paragraphs.length - 1,
                false);
    }

    private static String protecting(Suspect suspect, Guarded pass) {
        return String.join(
                " ",
                Stream.of(Safeguard.values())
                        .filter(safeguard -> safeguard.protects(suspect, pass))
                        .map(Safeguard::name)
                        .toList());
    }
}

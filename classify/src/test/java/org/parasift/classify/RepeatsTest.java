package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.settings.FixedRule;

class RepeatsTest {
    private static final String ENGLISH = """
            Peru and Ecuador reopened the border bridge at Huaquillas on Monday, eleven days after soldiers closed it.
            Peru accuses Ecuador of tolerating the gangs that smuggle fuel across the river, which Quito denies.
            """;

    private static final String STORY = """
            Peru and Ecuador reopen their border after a dispute over smuggled fuel
            Peru and Ecuador have reopened the border bridge at Huaquillas, the foreign ministries of both countries said on Monday.[1]
            Lima accuses its neighbour of ignoring gangs that carry cheap fuel across the river at night, which Quito denies.[2]
            The two countries fought a short war over the frontier in 1995 and signed a peace treaty three years later.
            """;
    private static final String SPANISH = """
            Perú y Ecuador reabrieron el lunes el puente de Huaquillas, cerrado desde hacía once días.
            Lima acusa a Quito de tolerar el contrabando de combustible en la frontera.
            """;

    private static final String JAPANESE = """
            ペルーとエクアドルは月曜日、11日間閉鎖されていた国境の橋を再開した。
            ペルーは燃料の密輸を放置しているとしてエクアドルを非難している。
            """;

    private static final String CAPTION = "Soldiers of both armies stand on the bridge at Huaquillas, Ecuador";

    private final ArticleCleaner cleaner = ArticleCleaner.builtIn().anyTopic();

    @ParameterizedTest
    @ValueSource(strings = {ENGLISH, SPANISH, JAPANESE})
    void removesTheSecondCopyOfAShortBody(String body) {
        CleanedArticle cleaned = cleaner.clean(body + body);
        assertThat(cleaned.text()).isEqualTo(body);
        assertThat(cleaned.removed()).extracting(RemovedSpan::reason).containsOnly("repeats earlier text");
    }

    @Test
    void theRuleCanBeSwitchedOff() {
        Model model = NewsModel.of(ParagraphClassifier.builtIn().model()).without(FixedRule.REPEATED_PARAGRAPH);
        ArticleCleaner without =
                ArticleCleaner.of(ParagraphClassifier.of(model)).anyTopic();
        assertThat(List.of(ENGLISH, SPANISH, JAPANESE))
                .anyMatch(body -> !without.clean(body + body).text().equals(body));
        assertThat(FixedRule.REPEATED_PARAGRAPH.isForMarkup()).isFalse();
    }

    @Test
    void removesALaterCopyOfTheHeadlineOrOfALongParagraph() {
        String headline = "Perú y Ecuador reabren su frontera\n";
        String lead =
                "Los ministros de Exteriores de los dos países firmaron el domingo en Lima un acuerdo que prevé patrullas conjuntas en el río Zarumilla.\n";
        String story = headline + lead + SPANISH;
        assertThat(cleaner.clean(headline + lead + headline + SPANISH).text()).isEqualTo(story);
        assertThat(cleaner.clean(story + lead).text()).isEqualTo(story);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "The talks come after months of pressure from Washington",
                "Soldiers guard the bridge at Huaquillas.",
                "A fragile peace",
                "Is peace near?",
                "Soldados vigilan el puente de Huaquillas"
            })
    void removesACopyOfTheLineAboveAtAnyPosition(String line) {
        for (String separator : List.of("\n", "\n\n")) {
            for (int at = 0; at <= STORY.lines().count(); at++) {
                List<String> lines = new ArrayList<>(STORY.lines().toList());
                lines.addAll(at, List.of(line, line, line));

                assertThat(cleaner.clean(String.join(separator, lines)).text().lines())
                        .as("at line %d", at)
                        .containsAll(STORY.lines().toList())
                        .filteredOn(line::equals)
                        .hasSizeLessThan(2);
            }
        }
    }

    @Test
    void twoDoubledCaptionsAreNoTable() {
        String captions = "Soldiers patrol the river on Monday\n".repeat(2) + "Ministers meet in Lima\n".repeat(2);

        assertThat(cleaner.clean(STORY.replaceFirst("\n", "\n" + captions))
                        .text()
                        .lines())
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Country\nPatrols\nPeru\nResumed\nResumed\nEcuador\nSuspended\n",
                "Exporter\nImporter\nUnited States of America\nUnited States of America\n",
                """
                Exchange of all prisoners held since the border war
                Supports
                Supports
                Joint patrols on both banks of the river Zarumilla
                Opposes
                Opposes
                """,
                "12\n12\n",
                "Will both of you sign the agreement?\nWe will.\nWe will.\n",
                "| Crossing | State |\n|---|---|\n| Huaquillas | open |\n| Huaquillas | open |\n"
            })
    void leavesCellsAndRepliesToTheNetwork(String passage) {
        Model withoutRule = NewsModel.of(ParagraphClassifier.builtIn().model()).without(FixedRule.REPEATED_PARAGRAPH);
        String text = STORY + passage + ENGLISH;

        assertThat(cleaner.clean(text).text())
                .isEqualTo(cleaner.with(ParagraphClassifier.of(withoutRule))
                        .clean(text)
                        .text());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Camera IconSoldiers of both armies stand on the bridge at Huaquillas",
                "Soldiers of both armies stand on the bridge at Huaquillas, Ecuador - AFP",
                "Photo: Soldiers of both armies stand on the bridge at Huaquillas, Ecuador.",
                "SOLDIERS OF BOTH ARMIES STAND ON THE BRIDGE AT HUAQUILLAS ECUADOR"
            })
    void removesANearCopyOfACaptionAtTheTop(String copy) {
        String story = STORY.replaceFirst("\n", "\n" + CAPTION + "\n");

        assertThat(cleaner.clean(story.replace(CAPTION, CAPTION + "\n" + copy)).text())
                .isEqualTo(story);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Soldiers of both armies stand on the bridge on Monday    | Soldiers of both armies stand on the bridge on Friday
            Soldiers of both armies fired across the river.          | Soldiers of both armies fired across the river. Two died.
            Soldiers of both armies stand on the bridge at Huaqui... | Soldiers of both armies stand on the bridge at Huaquillas
            Soldiers of both armies stand on the bridge              | Soldiers of both armies stand on the bridge as talks in Lima fail
            125 soldiers were killed on the northern front.          | 25 soldiers were killed on the northern front.
            Unofficial crossings remain closed to all traffic.       | Official crossings remain closed to all traffic.
            Change in exports to Ecuador since January: +12%         | Change in exports to Ecuador since January: -12%
            Protocol on the withdrawal of heavy weapons, Annex I     | Protocol on the withdrawal of heavy weapons, Annex II
            Agreement on international monitors at the border        | No agreement on international monitors at the border
            The border will reopen before the end of May?            | The border will reopen before the end of May.
            Soldiers of both armies fired across the river.          | LIMA – Soldiers of both armies fired across the river.
            VIDEO: Soldiers of both armies stand on the bridge       | Soldiers of both armies stand on the bridge
            """)
    void keepsASimilarLineThatSaysMore(String first, String second) {
        String text = STORY.replaceFirst("\n", "\n" + first + "\n" + second + "\n");

        assertThat(cleaner.clean(text).text()).contains(second);
    }

    @Test
    void keepsTheSameAnswerToAnotherQuestion() {
        String answer = "I am not going to comment on the talks while they are still going on in Lima.\n";
        String interview = ENGLISH + "Will Ecuador withdraw its soldiers from the river?\n" + answer
                + "Has Peru offered to share the cost of the patrols?\n" + answer;
        assertThat(cleaner.clean(interview).text()).isEqualTo(interview);
    }

    @Test
    void keepsASentenceThatReturnsAboutSomeoneElse() {
        String again = "The company did not respond to several requests for comment on Tuesday.\n";
        String text = ENGLISH
                + "Customs officers say that much of the fuel was carried by the lorries of Andes Freight.\n" + again
                + "Another firm, Costa Cargo, is suspected of having sold the fuel on the Peruvian side.\n" + again;
        assertThat(cleaner.clean(text).text()).isEqualTo(text);
    }

    @Test
    void leavesOtherLanguagesWholeOnRequest() {
        assertThat(cleaner.keepOtherLanguages().clean(SPANISH + SPANISH).text()).isEqualTo(SPANISH + SPANISH);
    }

    @Test
    @Tag("model")
    void dropsTheCopiesOfARepeatedBlock() {
        String block = "Residents of the border towns have waited for days to buy petrol at the market.\n";
        assertThat(cleaner.clean(STORY + block.repeat(30)).text()).isIn(STORY, STORY + block);
    }

    @Test
    void dropsARepeatThatMeansNothingNew() {
        String lead = STORY.lines().toList().get(2) + "\n";
        assertThat(cleaner.clean(STORY + lead).text()).isEqualTo(STORY);
    }
}

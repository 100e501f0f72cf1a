package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Specifies the kinds of story text that resemble boilerplate and that the built-in model must keep. */
class StoryKindsTest {
    private static final String STORY = """
            Peru and Ecuador reopen their border after a dispute over smuggled fuel
            Peru and Ecuador have reopened the border bridge at Huaquillas, the foreign ministries of both countries said on Monday.[1]
            Lima accuses its neighbour of ignoring gangs that carry cheap fuel across the river at night, which Quito denies.[2]
            The two countries fought a short war over the frontier in 1995 and signed a peace treaty three years later.
            """;

    private final ArticleCleaner cleaner = ArticleCleaner.builtIn().anySubject();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Notes\n[1] Joint communiqué of the two ministries, 4 March 2030.\n[2] Interview with a customs officer, Tumbes.",
                "The mayor answered in a post:\nAna Ruiz @anaruiz We lost eleven days of trade and nobody will pay us for them.",
                "Elsewhere\nChile recalled its consul from La Paz on Sunday.\nGuyana put its coast guard on alert.\n"
                        + "Haiti's council postponed the election again.",
                "Q: Will the army stay at the bridge?\nA: That is for the defence ministry to say.\n"
                        + "Q: Are patrols on the river planned?\nA: That is for the defence ministry to say.",
                "Tumbes province\nNo clashes were reported during the night.\nPiura province\nNo clashes were reported during the night.",
                """
                What happens next
                A joint commission will inspect the fuel depots on both banks of the river in April.
                Ecuador also wants to reopen a second crossing, which Peru closed during the pandemic.
                What happens next
                The two presidents are due to discuss that crossing when they meet in Cuenca.""",
                "Lorry drivers sleep in their cabs at the closed crossing last week. (Photo: Luis Paredes/AFP)\n"
                        + "Traders in both towns have demanded compensation for the business that they lost."
            })
    void keepsStoryTextThatResemblesBoilerplate(String end) {
        String text = STORY + end + "\nShare this article\n";
        assertThat(cleaner.wholeLines().clean(text).text()).isEqualTo(STORY + end + "\n");
        assertThat(cleaner.clean(text).text()).isEqualTo(STORY + end.replace(" (Photo: Luis Paredes/AFP)", "") + "\n");
    }

    @Test
    void keepsADateline() {
        String text = STORY.replaceFirst("\n", "\nHUAQUILLAS, Ecuador —\n");
        assertThat(cleaner.clean(text).text()).isEqualTo(text);
    }

    @Test
    void keepsTheFirstPersonOfAColumn() {
        String column = """
                The bridge I grew up beside
                I was born in Huaquillas, and I have watched Peru and Ecuador close this border five times.
                My boss wanted six hundred cheerful words about the reopening. He will be disappointed.
                Each closure ruined a few more of the traders I went to school with, and none stopped the fuel gangs.
                If you want to end the smuggling, end the subsidy. Do not send more soldiers.
                I doubt that either president has the courage to do it.
                """;
        assertThat(cleaner.clean(column + "Sign up for our weekly newsletter\n").text())
                .isEqualTo(column);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Peru reopens border with Ecuador",
                "JUST IN: Shots fired near Huaquillas bridge",
                "Border crisis live: latest updates from the frontier",
                "Grenzstreit in den Anden: alle Infos hier",
                "Frontière rouverte : lire notre analyse",
                "Перу открыло границу"
            })
    void keepsARecordThatIsOneHeadline(String headline) {
        assertThat(cleaner.clean(headline).text().strip()).isEqualTo(headline);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Advertisement", "Subscribe to our newsletter"})
    void dropsARecordThatIsOnePrompt(String prompt) {
        assertThat(cleaner.clean(prompt).text()).isBlank();
    }

    @Test
    void dropsARepeatThatMeansNothingNew() {
        String lead = STORY.lines().toList().get(2) + "\n";
        assertThat(cleaner.clean(STORY + lead).text()).isEqualTo(STORY);
    }
}

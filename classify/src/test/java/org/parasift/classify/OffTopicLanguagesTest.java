package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OffTopicLanguagesTest {
    private static final String SPANISH = """
            El delantero marcó dos goles en la segunda parte y el equipo ganó la final de la copa ante su afición en el estadio.
            El entrenador dijo que los jugadores merecían el trofeo después de una larga temporada en la liga de fútbol.
            """;

    private static final String ENGLISH = """
            The Rovers beat United 3-2 on Saturday after the striker scored twice in the second half of the match.
            The coach said that the players deserved the trophy after a long season in the football league.
            The club will parade the cup through the town on Sunday, before the squad leaves for the summer break.
            Нападающий сказал после матча, что это лучший день в его футбольной карьере и что команда заслужила кубок.
            """;

    @Test
    void keepingOtherLanguagesAlsoSkipsTheTopicFilter() {
        assertThat(ArticleCleaner.builtIn().clean(SPANISH).text()).isEmpty();
        CleanedArticle kept = ArticleCleaner.builtIn().keepOtherLanguages().clean(SPANISH);
        assertThat(kept.text()).isEqualTo(SPANISH);
        assertThat(kept.topic()).contains(Topic.NOT_CHECKED);
    }

    @Test
    void theLettersOfTheInsideWordsDoNotMakeAnArticleEnglish() {
        String dutch = """
                De voetbalclub uit Drenthe heeft zaterdag de bekerwedstrijd gewonnen na een spannende verlenging.
                Volgens de trainer leeft heel Drenthe mee met de ploeg, die dit seizoen nog geen enkele keer verloor.
                De bibliotheek en het theater in Drenthe zenden de volgende wedstrijd uit op een groot scherm.
                Supporters uit Drenthe kunnen vanaf maandag kaarten kopen bij de apotheek naast het stadion in Drenthe.
                """;
        String hindi = "Weather: आज शहर में तेज़ बारिश होगी और स्कूल बंद रहेंगे।\n".repeat(2)
                + "Weather: मौसम विभाग ने कल के लिए भी चेतावनी जारी की है।\n"
                + "Weather: किसानों को फसल की कटाई रोकने की सलाह दी गई है।\n";
        assertThat(ArticleCleaner.builtIn().clean(dutch).language()).isEqualTo("nl");
        assertThat(ArticleCleaner.builtIn().clean(hindi).language()).isEqualTo("hi");
    }

    @Test
    void aForeignQuotationDoesNotHideThatAnArticleWasDropped() {
        assertThat(ArticleCleaner.builtIn().clean(ENGLISH).isDroppedAsOffTopic())
                .isTrue();
        assertThat(ArticleCleaner.builtIn().anyTopic().clean(ENGLISH).text()).isEqualTo(ENGLISH);
    }
}

package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.weights.Logistic;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

class OtherLanguagesTest {
    private static final String STORY = """
            Peru und Ecuador öffnen ihre Grenze nach Streit um Treibstoff
            Peru und Ecuador haben die Grenzbrücke in Huaquillas wieder geöffnet, teilten beide Außenministerien am Montag mit.
            Soldaten hatten die Brücke vor elf Tagen gesperrt, weil nachts billiger Treibstoff über den Fluss geschmuggelt wurde.
            Peru wirft Ecuador vor, die Banden an der Grenze gewähren zu lassen. Die Regierung in Quito bestreitet das.
            Beide Länder führten 1995 einen kurzen Krieg um die Grenze und schlossen drei Jahre später einen Friedensvertrag.
            """;

    private static final String PAGE = "Startseite\nPolitik\nWirtschaft\nSport\nAnmelden\n" + STORY
            + "Artikel teilen\nMehr zum Thema\nBahn erhöht die Preise\nZehn ruhige Strände\nImpressum\nDatenschutz\n";

    private final Model model = ParagraphClassifier.builtIn().model().anySubject();

    private static CleanedArticle clean(Model model, String text) {
        return ArticleCleaner.of(ParagraphClassifier.of(model)).clean(text);
    }

    @Test
    void removesTheBoilerplateAroundAStory() {
        CleanedArticle cleaned = clean(model, PAGE);
        assertThat(cleaned.text()).isEqualTo(STORY);
        assertThat(cleaned.verdicts()).extracting(Verdict::basis).containsOnly(Basis.LANGUAGE_NEUTRAL);
    }

    @Test
    void keepsACleanArticleWhole() {
        assertThat(clean(model, STORY).text()).isEqualTo(STORY);
    }

    @Test
    void keepsATextWithoutProse() {
        String briefs = "Перу открыло границу\nЧили отозвало консула\nВыборы на Гаити отложены\n";
        CleanedArticle cleaned = clean(model, briefs);
        assertThat(cleaned.text()).isEqualTo(briefs);
        assertThat(cleaned.outcome()).isEqualTo(Outcome.UNKNOWN_LANGUAGE);
    }

    @Test
    void canKeepOtherLanguagesWhole() {
        CleanedArticle cleaned = clean(model.keepOtherLanguages(), PAGE);
        assertThat(cleaned.text()).isEqualTo(PAGE);
        assertThat(cleaned.verdicts()).extracting(Verdict::decision).containsOnly(Decision.REVIEW);
    }

    @Test
    void contributionsAddUpToTheScore() {
        Article article = ParagraphSplitter.split("a", PAGE);
        for (Explanation why : ParagraphClassifier.of(model).explain(article)) {
            double sum =
                    why.reasons().stream().mapToDouble(Reason::contribution).sum();
            assertThat(sum).isCloseTo(why.score(), within(1e-6));
            assertThat(Logistic.of(sum)).isCloseTo(why.verdict().probability("spam"), within(1e-6));
        }
    }

    @Test
    void aModelFileKeepsTheStageAndTheOmittedRules() {
        Model changed = model.without(FixedRule.FOREIGN_PARAGRAPH);
        Model read = ModelFile.parse(ModelFile.bytes(changed));
        assertThat(read.omittedRules()).isEqualTo(changed.omittedRules()).contains(FixedRule.FOREIGN_PARAGRAPH);
        assertThat(clean(read, PAGE).text()).isEqualTo(STORY);
    }
}

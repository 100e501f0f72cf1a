package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.settings.FixedRule;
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
    @Tag("model")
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
    @Tag("model")
    void removesAnEditorCreditInChinese() {
        String story = """
                秘鲁和厄瓜多尔两国外交部周一宣布，因燃料走私争端而关闭十一天的边境大桥已经重新开放。
                秘鲁指责厄瓜多尔放任边境地区的犯罪团伙活动，厄瓜多尔政府对此予以否认。
                两国曾于1995年因边界问题爆发短暂战争，并在三年后签署和平条约。
                """;
        CleanedArticle cleaned = clean(model, story + "（责任编辑：林晓）\n");
        assertThat(cleaned.text()).isEqualTo(story);
        assertThat(cleaned.removed().get(0).reason()).isIn("byline or author note", "navigation, credit or notice");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%d. Provinz %s\nLastwagen: 1%1$d Fahrzeuge\nBusse: %1$d Fahrzeuge\n",
                "%2$s: 4%1$d,5 %%\n",
                "%2$s 3%1$d\n",
                "%2$s\n2%1$d\n",
                "- %2$s | %1$d | 20%1$d\n"
            })
    void keepsAListAtTheEndOfAStory(String rowFormat) {
        StringBuilder text = new StringBuilder(STORY + "So viele Fahrzeuge warteten zuletzt an den Übergängen:\n");
        List<String> places = List.of("Tumbes", "Piura", "El Oro", "Loja", "Cajamarca", "Amazonas", "Zamora", "Loreto");
        for (int i = 0; i < places.size(); i++) {
            text.append(String.format(Locale.ROOT, rowFormat, i + 1, places.get(i)));
        }
        assertThat(clean(model, text.toString()).text()).isEqualTo(text.toString());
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
        ModelImpl changed = NewsModel.of(model).without(FixedRule.FOREIGN_PARAGRAPH);
        Model read = ModelSections.parse(ModelSections.bytes(changed));
        assertThat(ModelImpl.of(read).engine().common().omitted())
                .isEqualTo(changed.engine().common().omitted())
                .contains(FixedRule.FOREIGN_PARAGRAPH);
        assertThat(clean(read, PAGE).text())
                .isEqualTo(clean(changed, PAGE).text())
                .contains(STORY)
                .isNotEqualTo(PAGE);
    }
}

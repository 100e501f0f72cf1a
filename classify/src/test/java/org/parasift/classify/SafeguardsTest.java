package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.text.lines.WrappedLines;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

class SafeguardsTest {
    private static final List<String> STORY = List.of(
            "Peru and Ecuador reopen their border after a dispute over smuggled fuel",
            "Peru and Ecuador have reopened the border bridge at Huaquillas, the foreign ministries of both countries said on"
                    + " Monday, eleven days after soldiers had closed it.",
            "Lima accuses its neighbour of ignoring gangs that carry cheap fuel across the river at night. The government in"
                    + " Quito rejects that and speaks of a pretext before the talks on fishing rights.",
            "Advertisement",
            "\"Nobody here wants a new conflict between our armies,\" the Ecuadorian defence minister told reporters. He said"
                    + " that patrols on both sides would share a radio channel from now on.",
            "The two countries fought a short war over the frontier in 1995 and signed a peace treaty three years later.",
            "Sign up for our newsletter to get the best stories in your inbox every morning",
            "Diplomats from Brazil, which had mediated then, will visit the crossing next week and report to both presidents.");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "페루와 에콰도르가 국경 다리를 다시 열었다고 양국 외교부가 월요일 밝혔다.\n광고",
                "Перу и Эквадор вновь открыли пограничный мост, сообщили в понедельник министерства.\nРеклама",
                "أعادت بيرو والإكوادور فتح الجسر الحدودي، حسبما أعلنت وزارتا الخارجية يوم الاثنين.",
                "秘鲁和厄瓜多尔外交部周一表示，两国已重新开放边境大桥。 Reuters",
                "Le Pérou et l'Équateur ont rouvert lundi le pont frontalier, onze jours après sa fermeture par des soldats,"
                        + " ont annoncé les ministères. Les deux voisins se disputent depuis longtemps des carburants bon marché.",
                "Peru und Ecuador haben die Grenzbrücke wieder geöffnet, teilten beide Außenministerien mit. Soldaten hatten"
                        + " sie vor elf Tagen gesperrt, weil nachts billiger Treibstoff über den Fluss geschmuggelt wurde.",
            })
    void otherLanguagesCanBeKeptForReview(String text) {
        Article article = ParagraphSplitter.split("a", text);
        ParagraphClassifier keeping =
                ParagraphClassifier.of(classifier().model().keepOtherLanguages());
        for (Verdict verdict : keeping.classify(article)) {
            assertThat(verdict.basis()).isEqualTo(Basis.UNKNOWN_LANGUAGE);
            assertThat(verdict.decision()).isEqualTo(Decision.REVIEW);
            assertThat(verdict.probabilities().toArray()).containsExactly(0.5, 0.5);
            Explanation why = keeping.explain(article, verdict.paragraph().index());
            assertThat(why.reasons()).extracting(Reason::feature).containsExactly("unknown language");
            assertThat(why.score()).isZero();
        }
        assertThat(keeping.classifyText(text).basis()).isEqualTo(Basis.UNKNOWN_LANGUAGE);
        assertThat(classifier().classifyText(text).decision()).isNotEqualTo(Decision.DROP);
    }

    @Test
    void aLongParagraphInAnotherLanguageIsKeptInAnEnglishArticle() {
        String russian =
                "Перу и Эквадор вновь открыли пограничный мост, сообщили в понедельник министерства иностранных дел"
                        + " обеих стран. Солдаты закрыли его одиннадцать дней назад.";
        List<Verdict> verdicts = classifier().classify(ParagraphSplitter.split("a", text("\n") + "\n" + russian));
        assertThat(verdicts.get(STORY.size()).decision()).isNotEqualTo(Decision.DROP);
        assertThat(verdicts.subList(0, STORY.size())).extracting(Verdict::basis).containsOnly(Basis.PARAGRAPH);
    }

    @Test
    void namesInOtherScriptsDoNotMakeAnotherLanguage() {
        Article article =
                Article.of("a", List.of("Xi Jinping (习近平) met Vladimir Putin (Владимир Путин) in Beijing on Friday."));
        assertThat(classifier().classify(article).get(0).basis()).isEqualTo(Basis.PARAGRAPH);
    }

    @Test
    void marksOfMarkdownCount() {
        List<String> marked =
                List.of("# " + STORY.get(0), "[" + STORY.get(5) + "](/history)", STORY.get(1), STORY.get(2));
        List<String> plain = List.of(STORY.get(0), STORY.get(5), STORY.get(1), STORY.get(2));
        List<Explanation> with = classifier().explain(Article.of("a", marked));
        List<Explanation> without = classifier().explain(Article.of("a", plain));
        assertThat(with.get(0).verdict().probability("spam"))
                .isLessThan(without.get(0).verdict().probability("spam"));
        assertThat(with.get(1).verdict().probability("spam"))
                .isGreaterThan(without.get(1).verdict().probability("spam"));
        assertThat(with.get(1).reasons())
                .anyMatch(reason -> reason.feature().equals("layout:overall") && reason.contribution() > 0);
        String buttons = "[ ](https://example.org/facebook?share=1234) [ ](https://example.org/telegram?share=1234)";
        assertThat(classifier()
                        .classify(Article.of("a", List.of(STORY.get(0), STORY.get(1), STORY.get(2), buttons)))
                        .get(3)
                        .decision())
                .isEqualTo(Decision.DROP);
        assertThat(with.get(2).verdict().decision()).isEqualTo(Decision.KEEP);
    }

    @Test
    void linearModelsJudgeEveryLanguage() {
        Verdict verdict = ParagraphClassifier.of(Models.articles()).classifyText("Перу и Эквадор открыли мост.");
        assertThat(verdict.basis()).isEqualTo(Basis.PARAGRAPH);
    }

    @Test
    void wrappedLinesGetTheVerdictOfTheirParagraph() {
        Article plain = ParagraphSplitter.split("a", text("\n\n"));
        List<Verdict> expected = classifier().classify(plain);
        Random random = new Random(20);
        for (int n = 0; n < 20; n++) {
            int width = 50 + random.nextInt(50);
            Article wrapped = ParagraphSplitter.split(
                    "a", STORY.stream().map(line -> wrap(line, width)).collect(Collectors.joining("\n\n")));
            List<Verdict> verdicts = classifier().classify(wrapped);
            assertThat(verdicts).hasSameSizeAs(wrapped.paragraphs());
            for (Verdict verdict : verdicts) {
                Verdict whole = expected.get(verdict.paragraph().block());
                assertThat(verdict.probability("spam"))
                        .as("width %d, %s", width, wrapped.text(verdict.paragraph()))
                        .isEqualTo(whole.probability("spam"));
                assertThat(verdict.decision()).isEqualTo(whole.decision());
            }
        }
    }

    @Test
    void linesThatAreParagraphsAreNotJoined() {
        assertThat(WrappedLines.of(ParagraphSplitter.split("a", text("\n")))).isEmpty();
        String headlines = "Peru reopens the bridge to its neighbour\nWhat the fuel dispute means for drivers\n"
                + "Ten photos of the week from South America\nOpinion: A border needs more than soldiers\nMore news";
        assertThat(WrappedLines.of(ParagraphSplitter.split("a", headlines))).isEmpty();
    }

    @Test
    void anArticleInOneLineStays() {
        Article article = ParagraphSplitter.split("a", text(" "));
        Verdict verdict = classifier().classify(article).get(0);
        assertThat(verdict.decision()).isNotEqualTo(Decision.DROP);
        assertThat(classifier().classifyText(text(" ")).decision()).isNotEqualTo(Decision.DROP);
        Explanation why = classifier().explain(article, 0);
        assertThat(why.reasons().stream().mapToDouble(Reason::contribution).sum())
                .isEqualTo(why.score());
    }

    @Test
    void aLongLineOfSpamIsDropped() {
        String spam =
                "Sign up for our newsletter to get the best stories in your inbox. Follow us on Facebook and Twitter."
                        + " Click here to download our app and never miss a story. Read more: Ten gadgets you need this summer."
                        + " Share this article with your friends. All rights reserved. ";
        assertThat(classifier().classifyText(spam.repeat(3)).decision()).isEqualTo(Decision.DROP);
    }

    private static ParagraphClassifier classifier() {
        return ParagraphClassifier.builtIn();
    }

    private static String text(String between) {
        return String.join(between, STORY);
    }

    private static String wrap(String line, int width) {
        StringBuilder wrapped = new StringBuilder();
        int column = 0;
        for (String word : line.split(" ", -1)) {
            boolean fits = column + 1 + word.length() <= width;
            if (column > 0) {
                wrapped.append(fits ? ' ' : '\n');
            }
            column = (fits && column > 0 ? column + 1 : 0) + word.length();
            wrapped.append(word);
        }
        return wrapped.toString();
    }
}

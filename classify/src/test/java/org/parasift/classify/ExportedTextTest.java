package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.classify.internal.classifier.ArticleScoring;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.classify.internal.parts.markup.PageBuilder;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.score.Output;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;

class ExportedTextTest {
    private static final String FIRST =
            "Delegations from Israel and Egypt met in Cairo on Monday to discuss a ceasefire.";
    private static final String SECOND = "The mediators expect an agreement on the exchange of prisoners by Friday.";
    private static final String BODY = FIRST + "\n" + SECOND + "\n";
    private static final Article EXPORT = ParagraphSplitter.split(
            "a", "Talks resume\n\nFull text: " + BODY + "\nSubject: " + "Ceasefire; Football; ".repeat(20) + "War\n");

    private static final List<Paragraph> RANGES = List.of(
            new Paragraph(
                    1,
                    1,
                    EXPORT.text().indexOf(FIRST),
                    EXPORT.paragraphs().get(1).end()),
            EXPORT.paragraphs().get(2));

    private static final ArticleContext INPUT = ArticleContext.of(EXPORT).withExportedBody(RANGES);

    private static final ParagraphClassifier KEEPING = constant(-9);

    @Test
    void fieldsAndLabelsAreRemovalsThatDoNotCountForTheOutcome() {
        CleanedArticle result = ArticleCleaner.of(KEEPING).keepAtLeast(0.9).clean(INPUT);
        assertThat(result.text()).isEqualTo(BODY);
        assertThat(result.outcome()).isEqualTo(Outcome.USUAL);
        assertThat(result.removed()).hasSize(3).map(RemovedSpan::reason).containsOnly("field of a press export");
        assertThat(result.removed().get(1).text()).isEqualTo("Full text: ");
        assertThat(result.verdicts()).isEqualTo(KEEPING.classify(INPUT));
        assertThat(result.segments()).isEqualTo(KEEPING.delegate().score(INPUT).segments());
    }

    @Test
    void theBodyIsScoredAsIfItStoodAlone() {
        ParagraphClassifier plain = ParagraphClassifier.builtIn();
        ArticleScoring configured = plain.dropThreshold(0.5).delegate().score(INPUT);
        Article body = ParagraphSplitter.split("a", BODY);
        assertThat(configured.topic()).isEqualTo(plain.topic(body));
        assertThat(configured.explanations().subList(1, 3))
                .map(Explanation::reasons)
                .isEqualTo(
                        plain.explain(body).stream().map(Explanation::reasons).toList());
        assertThat(configured.explanation(3).reasons()).map(Reason::feature).contains("export:field");
    }

    @Test
    void phrasesAlsoMatchFieldsAndLabels() {
        ArticleCleaner cleaner = ArticleCleaner.of(KEEPING).keep("talks").drop("full text");
        CleanedArticle result = cleaner.clean(INPUT);
        assertThat(result.text()).isEqualTo("Talks resume\n\n" + SECOND + "\n");
        assertThat(CleaningResult.of(result).rule(0)).hasValue("phrase: talks");
        assertThat(CleaningResult.of(cleaner.keepArticlesWith("football").clean(INPUT))
                        .isRescued())
                .isTrue();
    }

    @Test
    void aDroppedLineTakesItsLabelAndHasTheModelsReason() {
        CleanedArticle result = ArticleCleaner.of(constant(20)).clean(INPUT);
        assertThat(result.text()).isEmpty();
        assertThat(result.removed()).hasSize(4);
        assertThat(result.removed().get(1).reason()).isEqualTo("subscription or sharing prompt");
    }

    @Test
    void wholeLinesKeepTheirLabel() {
        assertThat(ArticleCleaner.of(KEEPING).wholeLines().clean(INPUT).text()).isEqualTo("Full text: " + BODY);
    }

    @Test
    void anArticleWithoutABodyIsEmptied() {
        CleanedArticle result = ArticleCleaner.of(KEEPING).clean(INPUT.withExportedBody(List.of()));
        assertThat(result.text()).isEmpty();
        assertThat(result.outcome()).isEqualTo(Outcome.EMPTIED);
    }

    @Test
    void otherArticlesAreNotAffected() {
        ArticleContext other =
                ArticleContext.of(ParagraphSplitter.split("", BODY)).withExportedPage(pageOfSubheadings(), RANGES);
        assertThat(ArticleCleaner.of(KEEPING).clean(other).text()).isEqualTo(BODY);
    }

    @Test
    void rangesMustEndTheirLinesInOrder() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> INPUT.withExportedBody(List.of(RANGES.get(1), RANGES.get(0))));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> INPUT.withExportedBody(List.of(new Paragraph(0, 0, 0, 5))));
    }

    @Test
    void onlyARuleDropsASubheading() {
        WebPage page = pageOfSubheadings();
        ParagraphClassifier dropping = constant(9);
        assertThat(ArticleCleaner.of(dropping).clean(INPUT).text()).isBlank();

        ArticleContext protecting = INPUT.withExportedPage(page, RANGES);
        CleanedArticle result = ArticleCleaner.of(dropping).clean(protecting);
        assertThat(result.verdicts())
                .map(Verdict::decision)
                .containsExactly(Decision.DROP, Decision.REVIEW, Decision.REVIEW, Decision.DROP);
        assertThat(result.verdicts()).isEqualTo(dropping.classify(protecting));
        assertThat(result.segments())
                .isEqualTo(dropping.delegate().score(protecting).segments());
        assertThat(dropping.explain(protecting)).map(Explanation::verdict).isEqualTo(result.verdicts());
        assertThat(ArticleCleaner.of(dropping).drop("cairo").clean(protecting).text())
                .isEqualTo(SECOND + "\n");
    }

    private static WebPage pageOfSubheadings() {
        PageBuilder page = new PageBuilder();
        for (Paragraph line : EXPORT.paragraphs()) {
            page.open("h2", "", true);
            page.text(line.length());
            page.endLine(line.end());
            page.close();
        }
        return page.build(EXPORT.id(), EXPORT.text(), PageMetadata.NONE, List.of(), "", "");
    }

    private static ParagraphClassifier constant(float logOdds) {
        Model model = NetworkTest.withoutSafeguards(NetworkTest.constant(logOdds, Output.PROMO, Network.Offsets.NONE));
        return ParagraphClassifier.of(model.keepUnrelated()).anyTopic();
    }
}

package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.parts.network.Output;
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

    private static final ParagraphClassifier KEEPING = constant(-9);

    @Test
    void fieldsAndLabelsAreRemovalsThatDoNotCountForTheOutcome() {
        CleanedArticle result = ArticleCleaner.of(KEEPING).keepAtLeast(0.9).clean(EXPORT);
        assertThat(result.text()).isEqualTo(BODY);
        assertThat(result.outcome()).isEqualTo(Outcome.USUAL);
        assertThat(result.removed()).hasSize(3).map(RemovedSpan::reason).containsOnly("field of a press export");
        assertThat(result.removed().get(1).text()).isEqualTo("Full text: ");
        assertThat(result.verdicts()).isEqualTo(KEEPING.classify(EXPORT));
        assertThat(result.segments()).isEqualTo(KEEPING.classifySegments(EXPORT));
    }

    @Test
    void theBodyIsScoredAsIfItStoodAlone() {
        ParagraphClassifier plain = ParagraphClassifier.builtIn();
        ParagraphClassifier configured = plain.forExport(EXPORT, RANGES).dropThreshold(0.5);
        Article body = ParagraphSplitter.split("a", BODY);
        assertThat(configured.topic(EXPORT)).isEqualTo(plain.topic(body));
        assertThat(configured.explain(EXPORT).subList(1, 3))
                .map(Explanation::reasons)
                .isEqualTo(
                        plain.explain(body).stream().map(Explanation::reasons).toList());
        assertThat(configured.explain(EXPORT, 3).reasons()).map(Reason::feature).contains("export:field");
    }

    @Test
    void phrasesAlsoMatchFieldsAndLabels() {
        ArticleCleaner cleaner = ArticleCleaner.of(KEEPING).keep("talks").drop("full text");
        CleanedArticle result = cleaner.clean(EXPORT);
        assertThat(result.text()).isEqualTo("Talks resume\n\n" + SECOND + "\n");
        assertThat(result.rule(0)).hasValue("phrase: talks");
        assertThat(cleaner.keepArticlesWith("football").clean(EXPORT).isRescued())
                .isTrue();
    }

    @Test
    void aDroppedLineTakesItsLabelAndHasTheModelsReason() {
        CleanedArticle result = ArticleCleaner.of(constant(20)).clean(EXPORT);
        assertThat(result.text()).isEmpty();
        assertThat(result.removed()).hasSize(4);
        assertThat(result.removed().get(1).reason()).isEqualTo("subscription or sharing prompt");
    }

    @Test
    void wholeLinesKeepTheirLabel() {
        assertThat(ArticleCleaner.of(KEEPING).wholeLines().clean(EXPORT).text()).isEqualTo("Full text: " + BODY);
    }

    @Test
    void anArticleWithoutABodyIsEmptied() {
        CleanedArticle result =
                ArticleCleaner.of(KEEPING.forExport(EXPORT, List.of())).clean(EXPORT);
        assertThat(result.text()).isEmpty();
        assertThat(result.outcome()).isEqualTo(Outcome.EMPTIED);
    }

    @Test
    void otherArticlesAreNotAffected() {
        assertThat(ArticleCleaner.of(KEEPING).clean(BODY).text()).isEqualTo(BODY);
    }

    @Test
    void rangesMustEndTheirLinesInOrder() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> KEEPING.forExport(EXPORT, List.of(RANGES.get(1), RANGES.get(0))));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> KEEPING.forExport(EXPORT, List.of(new Paragraph(0, 0, 0, 5))));
    }

    @Test
    void onlyARuleDropsASubheading() {
        WebPage page = pageOfSubheadings();
        ParagraphClassifier dropping = constant(9);
        assertThat(ArticleCleaner.of(dropping).clean(EXPORT).text()).isBlank();

        ParagraphClassifier protecting = dropping.forExportedPage(page, RANGES);
        CleanedArticle result = ArticleCleaner.of(protecting).clean(EXPORT);
        assertThat(result.verdicts())
                .map(Verdict::decision)
                .containsExactly(Decision.DROP, Decision.REVIEW, Decision.REVIEW, Decision.DROP);
        assertThat(result.verdicts()).isEqualTo(protecting.classify(EXPORT));
        assertThat(result.segments()).isEqualTo(protecting.classifySegments(EXPORT));
        assertThat(protecting.explain(EXPORT)).map(Explanation::verdict).isEqualTo(result.verdicts());
        assertThat(ArticleCleaner.of(protecting).drop("cairo").clean(EXPORT).text())
                .isEqualTo(SECOND + "\n");
    }

    private static WebPage pageOfSubheadings() {
        WebPage.Builder page = new WebPage.Builder();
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
        return ParagraphClassifier.of(model.keepUnrelated()).anyTopic().forExport(EXPORT, RANGES);
    }
}

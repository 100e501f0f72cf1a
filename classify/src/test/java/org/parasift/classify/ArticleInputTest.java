package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.text.Article;

class ArticleInputTest {
    private static final String FOOTER = "The Andean Herald is printed in Piura by a workers' cooperative.";
    private static final String TITLE = "Peru and Ecuador end their border dispute";
    private static final Article ARTICLE = Article.of(
            "a",
            List.of(
                    "Peru and Ecuador reopened the border bridge at Huaquillas on Monday, eleven days after soldiers closed it.",
                    FOOTER));

    private static final ParagraphClassifier CLASSIFIER = ParagraphClassifier.builtIn()
            .withTemplates(SiteTemplates.of(List.of(Template.of("herald.example", FOOTER, Template.Action.DROP))));
    private static final ArticleCleaner CLEANER = ArticleCleaner.of(CLASSIFIER);

    private record Row(Article article, String title, String site) implements ArticleInput {}

    @Test
    void anInputSuppliesWhatTheCleanersOptionsDo() {
        Row row = new Row(ARTICLE, TITLE, "https://www.herald.example/1");
        CleanedArticle byOptions = CLEANER.withTitle(TITLE).forSite(row::site).clean(ARTICLE);
        assertThat(CLEANER.clean(row).topic())
                .isEqualTo(byOptions.topic())
                .isNotEqualTo(CLEANER.clean(ARTICLE).topic());
        assertThat(CLASSIFIER.classify(row)).isEqualTo(byOptions.verdicts());
        assertThat(CLASSIFIER.explain(row)).map(Explanation::verdict).isEqualTo(byOptions.verdicts());
        assertThat(byOptions.verdicts().get(1).basis()).isEqualTo(Basis.TEMPLATE);
    }

    @Test
    void anInputReplacesTheCleanersTitleAndSite() {
        CleanedArticle cleaned =
                CLEANER.withTitle(TITLE).forSite(() -> "herald.example").clean(new Row(ARTICLE, "", ""));
        assertThat(cleaned.topic()).isEqualTo(CLASSIFIER.topic(ARTICLE));
        assertThat(cleaned.verdicts()).isEqualTo(CLASSIFIER.classify(ARTICLE));
    }

    @Test
    void theTitleAndSiteAreNotRequestedUnlessTheModelUsesThem() {
        ParagraphClassifier linear = ParagraphClassifier.of(Models.articles());
        ArticleInput input = ArticleContext.of(ARTICLE).withTitle(this::fail).withSite(this::fail);
        assertThat(linear.classify(input)).isEqualTo(linear.classify(ARTICLE));
    }

    private String fail() {
        throw new AssertionError("requested");
    }
}

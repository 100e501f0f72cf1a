package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Template.Action;
import org.parasift.classify.Template.Match;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.classify.internal.text.site.SiteNames;
import org.parasift.text.Article;

class SiteTemplatesTest {
    private static final String LEAD =
            "Russia and Ukraine exchanged prisoners on Monday after talks in Istanbul, the two defence ministries said.";
    private static final String SENTENCE =
            "The ministers will meet again in Istanbul next month to discuss a ceasefire.";
    private static final String PROMPT = "Sign up for our newsletter";
    private static final Article ARTICLE = Article.of("a", List.of(LEAD, SENTENCE, PROMPT));

    private static ArticleCleaner cleaner(Template... templates) {
        return ArticleCleaner.builtIn().withTemplates(SiteTemplates.of(List.of(templates)));
    }

    private static Template learned(String site, String line, double minScore) {
        return new Template(site, line, Match.WORDS, Action.DROP, 58, 60, 0.95, minScore);
    }

    @Test
    void aTemplateAppliesOnlyToItsSite() {
        ArticleCleaner cleaner = cleaner(learned("a.example", SENTENCE, 0));
        assertThat(cleaner.forSite(() -> "https://www.A.example/story")
                        .clean(ARTICLE)
                        .text())
                .isEqualToIgnoringNewLines(LEAD);
        assertThat(cleaner.forSite(() -> "b.example").clean(ARTICLE).isRemoved(1))
                .isFalse();
        assertThat(cleaner.clean(ARTICLE).isRemoved(1)).isFalse();
    }

    @Test
    void anArchivedArticleGetsTheTemplatesOfItsPublisherAndOfTheArchive() {
        for (String site : List.of("a.example", "web.archive.org")) {
            ArticleCleaner cleaner =
                    cleaner(learned(site, SENTENCE, 0)).forSite(() -> "https://web.archive.org/web/2025/a.example/1");
            assertThat(cleaner.clean(ARTICLE).isRemoved(1)).as(site).isTrue();
        }
    }

    @Test
    void aTemplateForAnArchiveAppliesToNoOtherSite() {
        ArticleCleaner cleaner = cleaner(learned("web.archive.org", SENTENCE, 0));
        for (String site : List.of("", "a.example", "https://archive.ph/newest/a.example/1")) {
            assertThat(cleaner.forSite(() -> site).clean(ARTICLE).isRemoved(1))
                    .as(site)
                    .isFalse();
        }
    }

    @Test
    void keepingWinsBetweenPublisherAndArchiveAndBothPrecedeEverySite() {
        String url = "https://web.archive.org/web/2025/a.example/1";
        Template archive = learned("web.archive.org", SENTENCE, 0);
        assertThat(isRemovedAt(url, archive, Template.of("a.example", SENTENCE, Action.KEEP)))
                .isFalse();
        Template keep = Template.of("web.archive.org", SENTENCE, Action.KEEP);
        assertThat(isRemovedAt(url, keep, learned("a.example", SENTENCE, 0))).isFalse();
        assertThat(isRemovedAt(url, archive, Template.of("", SENTENCE, Action.KEEP)))
                .isTrue();
        assertThat(isRemovedAt("https://web.archive.org/", archive, Template.of("", SENTENCE, Action.KEEP)))
                .isTrue();
    }

    private static boolean isRemovedAt(String site, Template... templates) {
        return cleaner(templates).forSite(() -> site).clean(ARTICLE).isRemoved(1);
    }

    @Test
    void aPageWithARelativeUrlHasNoSite() {
        assertThat(SiteNames.ofPage("https://www.A.example/news/1")).isEqualTo("a.example");
        assertThat(SiteNames.ofPage("/news/1")).isEmpty();
        assertThat(SiteNames.ofPage("story.html")).isEmpty();
    }

    @Test
    void theSiteMayBeSelectedBeforeTheTemplates() {
        SiteTemplates templates = SiteTemplates.of(List.of(learned("a.example", SENTENCE, 0)));
        ArticleCleaner cleaner = ArticleCleaner.builtIn().forSite(() -> "a.example");
        assertThat(cleaner.withTemplates(templates).clean(ARTICLE).isRemoved(1)).isTrue();
    }

    @Test
    void aRemovalHasAProbabilityAReasonAndAnExplanation() {
        Template template = learned("", SENTENCE, 0);
        CleanedArticle cleaned = cleaner(template).clean(ARTICLE);
        assertThat(cleaned.verdicts().get(1).basis()).isEqualTo(Basis.TEMPLATE);
        assertThat(cleaned.verdicts().get(1).probability("spam")).isCloseTo(0.95, within(1e-9));
        assertThat(cleaned.removed().get(0).reason()).isEqualTo("in 58 of 60 articles");
        assertThat(CleaningResult.of(cleaned).template(1)).contains(template);
        assertThat(CleaningResult.of(cleaned).template(2)).isEmpty();
        Explanation explanation = ParagraphClassifier.builtIn()
                .withTemplates(SiteTemplates.of(List.of(template)))
                .explain(ARTICLE, 1);
        assertThat(explanation.reasons().stream()
                        .mapToDouble(Reason::contribution)
                        .sum())
                .isEqualTo(explanation.score());
    }

    @Test
    void aLineBelowTheMinimumScoreStays() {
        assertThat(cleaner(learned("", SENTENCE, 0.5)).clean(ARTICLE).isRemoved(1))
                .isFalse();
    }

    @Test
    void keepOverridesTheModelAndAutoDoesNothing() {
        assertThat(cleaner(Template.of("", PROMPT, Action.KEEP)).clean(ARTICLE).removed())
                .isEmpty();
        assertThat(cleaner(Template.of("", PROMPT, Action.AUTO)).clean(ARTICLE).verdicts())
                .isEqualTo(ArticleCleaner.builtIn().clean(ARTICLE).verdicts());
    }

    @Test
    void theMoreSpecificTemplateWinsAndPhrasesWinOverBoth() {
        ArticleCleaner cleaner = cleaner(Template.of("", SENTENCE, Action.KEEP), learned("a.example", SENTENCE, 0))
                .forSite(() -> "a.example");
        assertThat(cleaner.clean(ARTICLE).isRemoved(1)).isTrue();
        assertThat(cleaner.keep("meet again").clean(ARTICLE).isRemoved(1)).isFalse();
        assertThat(cleaner(learned("", SENTENCE, 0), Template.of("", SENTENCE, Action.KEEP))
                        .clean(ARTICLE)
                        .isRemoved(1))
                .isFalse();
    }

    @Test
    void anArticlesOwnHeadlineStays() {
        String headline = "Russia and Ukraine exchange prisoners after Istanbul talks";
        Article article = Article.of("a", List.of(headline, LEAD, SENTENCE));
        ArticleCleaner cleaner = cleaner(learned("", headline, 0));
        assertThat(cleaner.withTitle(headline).clean(article).isRemoved(0)).isFalse();
        assertThat(cleaner.withTitle("Ceasefire talks resume").clean(article).isRemoved(0))
                .isTrue();
    }

    @Test
    void aFragmentIsNotCutOutOfASentence() {
        Article broken = Article.of(
                "a",
                List.of(LEAD, "The ministers will meet again in", "the capital", "next month to discuss a ceasefire."));
        CleanedArticle cleaned = cleaner(learned("", "the capital", 0)).clean(broken);
        assertThat(cleaned.verdicts().get(2).basis()).isEqualTo(Basis.JOINED_LINES);
        assertThat(cleaned.removed()).isEmpty();
    }

    @Test
    void anOffTopicArticleIsRemovedWhole() {
        Article sport = Article.of(
                "a",
                List.of(
                        "Arsenal beat Chelsea 3-1 on Saturday as their striker scored twice to go top of the Premier League.",
                        PROMPT));
        assertThat(cleaner(Template.of("", PROMPT, Action.KEEP)).clean(sport).isDroppedAsOffTopic())
                .isTrue();
    }

    @Test
    void templatesAreStoredInTheModel() throws IOException {
        List<Template> templates = List.of(
                learned("a.example", SENTENCE, 0.001),
                new Template("", "Baca juga: berita", Match.PREFIX, Action.KEEP, 0, 0, 0, 0));
        Model model = ParagraphClassifier.builtIn().model().withTemplates(SiteTemplates.of(templates));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ModelFile.write(model, bytes);
        assertThat(ByteBuffer.wrap(bytes.toByteArray()).getInt(8))
                .as("format version")
                .isEqualTo(12);
        assertThat(ModelFile.read(new ByteArrayInputStream(bytes.toByteArray()))
                        .templates()
                        .list())
                .isEqualTo(templates);
    }

    @Test
    void linesThatWereJoinedWithAParagraphAreDropped() {
        String caption = "Soldiers guard the bridge during the exchange of prisoners in Istanbul";
        ArticleCleaner cleaner = cleaner(
                Template.of("", "Add the Post on", Action.DROP),
                Template.of("", "Google and", Action.DROP),
                Template.of("", "end of list", Action.DROP));
        Map<String, String> rests = Map.of(
                "Add the Post on\nGoogle and\n" + caption + " on Monday.",
                caption + " on Monday.",
                caption + "\nend of list",
                caption);
        rests.forEach((joined, rest) -> {
            String text = LEAD + "\n\n" + joined + "\n\n" + SENTENCE;
            assertThat(ArticleCleaner.builtIn().clean(text).verdicts().get(2).basis())
                    .isEqualTo(Basis.JOINED_LINES);
            CleanedArticle cleaned = cleaner.clean(text);
            assertThat(cleaned.text()).isEqualTo(LEAD + "\n\n" + rest + "\n\n" + SENTENCE);
            assertThat(CleaningResult.of(cleaned).template(2)).isPresent();
        });
    }

    @Test
    void aMatchingLineStaysInsideASentence() {
        String text = LEAD + "\n\nUkraine\nsaid that the next round of talks would be held in\nUkraine\n"
                + "or in a neutral country, but Russia refuses to send its minister to\nUkraine.";
        assertThat(cleaner(Template.of("", "Ukraine", Action.DROP)).clean(text).text())
                .isEqualTo(text);
    }

    @Test
    void aTemplateThatCanMatchNothingIsRefused() {
        assertThatThrownBy(() -> SiteTemplates.of(List.of(Template.of("", "* * *", Action.DROP))))
                .hasMessage("the line '* * *' has no words");
    }
}

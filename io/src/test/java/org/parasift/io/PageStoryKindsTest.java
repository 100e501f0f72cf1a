package org.parasift.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Reason;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.parts.markup.MarkupModel;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.io.internal.markup.MarkupChoice;

/** Specifies the kinds of story text in web pages that resemble boilerplate and that the built-in model must keep. */
class PageStoryKindsTest {
    private static final String HEADLINE = "Peru and Ecuador reopen their border";
    private static final String TEASER = "Why the price of bananas keeps rising in every supermarket";

    private static final String PAGE = """
            <html lang=en><title>%1$s</title><body>
            <nav class=menu><a href=/>Home</a> <a href=/world>World</a></nav>
            <main class=page><article class=post><h1 class=title>%1$s</h1><div class=post-body>
            <p>Peru and Ecuador have reopened the border bridge at Huaquillas, the foreign ministries of both countries said on Monday.<sup><a href=#a>1</a></sup></p>
            <p>Lima accuses its neighbour of ignoring gangs that carry cheap fuel across the river at night, which Quito denies.</p>
            %3$s
            <p>The two countries fought a short war over the frontier in 1995 and signed a peace treaty three years later.</p>
            <p>Traders in both towns have demanded compensation for the business that they lost while the bridge was closed.</p>
            </div></article>%4$s</main>
            <aside class=popular><h2 class=widget-title>Popular</h2><a class=teaser href=/b>%2$s</a></aside>
            <footer class=site-footer>All rights reserved</footer>
            """;

    private final ArticleCleaner cleaner = ArticleCleaner.builtIn().anyTopic();

    private static String clean(ArticleCleaner cleaner, String inside, String after) {
        return cleaner.clean(ArticleIO.fromHtml(PAGE.formatted(HEADLINE, TEASER, inside, after)))
                .text();
    }

    @Test
    void keepsNotesThatTheStoryLinksTo() {
        String note = "The communiqué was not published, but two officials described it.";
        assertThat(clean(cleaner, "", "<section class=apparatus><ol><li id=a>" + note + "</li></ol></section>"))
                .contains(note)
                .doesNotContain(TEASER);
    }

    @Test
    void keepsAPostThatIsQuotedAsALinkedCard() {
        String post = "We lost eleven days of trade and nobody is going to pay us for them.";
        String card = "<p>The mayor was not satisfied:</p><a class=card href=https://x.com/anaruiz/status/42>"
                + "<div>Ana Ruiz</div><div>@anaruiz</div><div>" + post + "</div><div>88 Likes</div></a>";
        assertThat(clean(cleaner, card, "")).contains(post).doesNotContain(TEASER);
    }

    @Test
    void keepsTheSameAnswerToAnotherQuestion() {
        String answer =
                "That is a matter for the defence ministry, and I am not going to speak on its behalf from this podium.";
        String briefing =
                "<p><b>Will the army stay at the bridge?</b></p><p>%1$s</p><p><b>Are river patrols planned?</b></p><p>%1$s</p>";
        assertThat(clean(cleaner, briefing.formatted(answer), "").lines().filter(answer::equals))
                .hasSize(2);
    }

    /** A capital letter is a paragraph, and R the one that is repeated. The percent sign is its bare text. */
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
        <h2>Tumbes</h2>AR<h2>El Oro</h2>BR                                 => 2
        <p><b>Tumbes</b></p>AR<p><b>El Oro</b></p>BR                       => 2
        <h2>Tumbes</h2>AR<h2>El Oro</h2>RBR                                => 2
        <h2>Tumbes</h2>ARBR                                                => 1
        <h2>Tumbes</h2>AR<h2>Tumbes</h2>BR                                 => 1
        AR<h2>El Oro</h2>BR                                                => 1
        <h2>Tumbes</h2>AR<h2>El Oro</h2>B<p class=lifted>%</p>             => 1
        <h4>Key points</h4>AR<h2>El Oro</h2>BR                             => 1
        """)
    void keepsARepeatedParagraphOncePerSection(String layout, int copies) {
        String repeated =
                "Customs officers went back to work on Tuesday, but lorries still had to wait for several hours.";
        Map<String, String> paragraphs = Map.of(
                "A",
                        "Soldiers took down their checkpoint on the coast road and returned to barracks, the governor said.",
                "B",
                        "Police seized four boats loaded with diesel near the mouth of the river and arrested their crews.",
                "R", repeated);
        String sections = Pattern.compile("[ABR]")
                .matcher(layout)
                .replaceAll(letter -> "<p>" + paragraphs.get(letter.group()) + "</p>");
        assertThat(clean(cleaner, sections.replace("%", repeated), "").lines().filter(repeated::equals))
                .hasSize(copies);
    }

    @Test
    void aRuleCanBeSwitchedOff() {
        WebPage page = ArticleIO.fromHtml(PAGE.formatted(HEADLINE, TEASER, "", ""));
        int headline = page.article().paragraphs().stream()
                .map(page.article()::text)
                .toList()
                .indexOf(HEADLINE);
        assertThat(reasons(MarkupModel.builtIn(), page, headline)).contains("part:headline");
        assertThat(reasons(MarkupModel.builtIn().without(FixedRule.HEADLINE), page, headline))
                .doesNotContain("part:headline");
    }

    private static List<String> reasons(MarkupModel model, WebPage page, int block) {
        ParagraphClassifier classifier = MarkupChoice.of(model).applyTo(ParagraphClassifier.builtIn());
        return classifier.explain(page).get(block).reasons().stream()
                .map(Reason::feature)
                .toList();
    }
}

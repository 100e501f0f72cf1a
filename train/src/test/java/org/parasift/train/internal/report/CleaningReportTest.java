package org.parasift.train.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.Template;
import org.parasift.text.Article;

class CleaningReportTest {
    private final ArticleCleaner cleaner =
            ArticleCleaner.builtIn().anyTopic().keep("talks").drop("advert");
    private final CleaningReport report = new CleaningReport();

    @Test
    void removedTextIsCountedEscapedAndStruckThrough() {
        for (String site : List.of("a.example", "a.example", "<b>")) {
            add(report, "<i>", site, cleaner.clean("The talks ended.\nAdvert <script> {{title}}\n"));
        }
        report.addFailure("b", "broken JSON");
        assertThat(report.html())
                .contains(
                        "Removed 3 of 6 paragraphs",
                        "1 record could not be read",
                        "a.example</th><td>2</td><td>2</td>",
                        "<del>Advert &lt;script&gt; {{title}}</del> <small>phrase: advert",
                        "× 3",
                        "<p>The talks ended.</p>")
                .doesNotContain("<script", "<i>", "<b>");
    }

    @Test
    void aSmallRunShowsEveryRemoval() {
        for (int i = 0; i < 40; i++) {
            add(report, "a" + i, "", cleaner.clean("The talks ended.\n\n".repeat(4) + "Advert " + i));
        }
        add(report, "long", "", cleaner.clean("An advert.\n\n".repeat(200)));
        assertThat(report.html()).contains("… 2 kept paragraphs").doesNotContain("not shown");
        assertThat(report.html().lines().filter(line -> line.contains("<del>"))).hasSize(240);
    }

    @Test
    void anExcerptCountsTheRemovalsBeyondItsLimit() {
        View excerpt = Excerpt.of(cleaner.clean("An advert.\n\n".repeat(5)), new Excerpt.Limits(2, 100));
        assertThat(excerpt).containsEntry("omitted", "3 later removals").containsEntry("skippedAfter", "");
    }

    @Test
    void templatesAreListedEscapedAndShareOneReason() {
        List<Template> templates = IntStream.range(0, 210)
                .mapToObj(i -> new Template(
                        "site" + i, "Follow <b>us</b>", Template.Match.WORDS, Template.Action.DROP, i + 1, 300, 1, 0))
                .toList();
        ArticleCleaner own = ArticleCleaner.builtIn().anyTopic().withTemplates(SiteTemplates.of(templates));
        Article article = Article.of("", List.of("The talks ended.", "Follow <b>us</b>"));
        for (Template template : templates) {
            add(report, "a", template.site(), own.forSite(template::site).clean(article));
        }
        String html = report.html();
        assertThat(html)
                .contains(
                        "210 templates removed 210 lines",
                        "site0</th><td><bdi>Follow &lt;b&gt;us&lt;/b&gt;</bdi></td><td>1 of 300</td><td>1</td>",
                        "10 other templates not shown")
                .doesNotContain("<b>");
        assertThat(html.substring(html.indexOf("id=\"reasons\""), html.indexOf("id=\"sites\"")))
                .containsOnlyOnce("matches a site template")
                .doesNotContain("of 300");
    }

    @Test
    @Tag("slow")
    void aLargeCorpusGivesASmallPageThatKeepsTheFrequentLines() {
        for (int i = 0; i < 210; i++) {
            StringBuilder text = new StringBuilder("Common advert\n");
            for (int line = 0; line < 100; line++) {
                text.append("Advert ").append(100 * i + line).append('\n');
            }
            add(report, "a" + i, "site" + i, cleaner.clean(text.toString()));
        }
        assertThat(report.html())
                .contains("Common advert</bdi> <small>× 209", "too low by at most 1,", "(all others)</th><td>180</td>")
                .contains("too large to show every removal")
                .hasSizeLessThan(200_000);
    }

    private static void add(CleaningReport report, String id, String site, CleanedArticle article) {
        ReportedArticle reported = new ReportedArticle(id, site, "", article, article);
        report.add(reported, reported.removingTemplates(), id);
    }
}

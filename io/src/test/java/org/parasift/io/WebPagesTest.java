package org.parasift.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Explanation;
import org.parasift.classify.Markup;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.Outcome;
import org.parasift.classify.PageMetadata;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Reason;
import org.parasift.classify.RemovedSpan;
import org.parasift.classify.Topic;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.markup.MarkupModel;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.io.document.Document;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.document.ReadOptions;
import org.parasift.io.internal.record.JsonObject;

/** Cleans web pages with the built-in markup model. */
class WebPagesTest {
    private static final int CASE_FACTOR = Integer.getInteger("parasift.caseFactor", 1);

    private static final ArticleCleaner CLEANER = ArticleCleaner.builtIn();

    private static final String HEADLINE = "Armenia and Azerbaijan agree to open a border crossing";
    private static final String STANDFIRST = "The first crossing in three decades could open by the autumn";
    private static final String CAPTION = "The two foreign ministers shake hands after the talks in Tbilisi.";
    private static final List<String> ENGLISH = List.of(
            "Armenia and Azerbaijan agreed on Thursday to open a border crossing for freight, their foreign ministers said after two days of talks in Georgia.",
            "The crossing will be run by customs officers of both countries, and European Union monitors will watch the road that leads to it.",
            "Russia, which withdrew its peacekeepers from the region, said it had not been consulted, while Turkey welcomed the agreement.",
            "Negotiators will meet again next month to discuss the exchange of prisoners and the text of a peace treaty.");
    private static final List<String> GERMAN = List.of(
            "Der Stadtrat hat am Dienstag beschlossen, das alte Freibad am Fluss zu sanieren und bis zum Sommer wieder zu öffnen.",
            "Die Arbeiten sollen im Februar beginnen und kosten nach Angaben der Verwaltung rund zwei Millionen Euro, die das Land zur Hälfte trägt.",
            "Anwohner hatten jahrelang Unterschriften gesammelt, weil viele Kinder im Viertel sonst nirgends schwimmen lernen können.");
    private static final List<String> JAPANESE = List.of(
            "市議会は火曜日、川沿いの古い市民プールを改修し、来年の夏までに再開することを賛成多数で決めた。",
            "市によると、工事は二月に始まり、費用はおよそ三億円で、その半分を県が負担する見通しだという。",
            "地域の子どもが泳ぎを習う場所がほかにないとして、住民は数年前から再開を求める署名を集めていた。");
    private static final String COMMENT =
            "I will believe it when I see the first lorry cross. They have promised this so many times before.";

    private static String paragraphs(List<String> texts) {
        return texts.stream().map(text -> "<p>" + text + "</p>").collect(Collectors.joining("\n"));
    }

    private static String page(String headline, String body) {
        return """
                <!doctype html><html><head><title>%s | Daily Example</title></head><body>
                <header class="masthead"><nav class="menu"><a href="/">Home</a> <a href="/world">World</a></nav></header>
                <main id="main"><article class="story"><h1 class="headline">%s</h1>%s</article>
                <aside class="related"><h2>Most read</h2><ul class="list">
                <li><a href="/a">Ten gardens to visit before the summer is over</a></li></ul></aside>
                <section id="comments"><h2>1 comment</h2><div class="comment"><b class="name">kite</b><p>%s</p></div></section>
                </main><footer class="footer"><p>Copyright Daily Example. All rights reserved.</p></footer></body></html>
                """.formatted(headline, headline, body, COMMENT);
    }

    private static String body(String html) {
        return "<div class=article-body>" + html + "</div>";
    }

    private static String full() {
        return page(
                HEADLINE,
                "<p class=standfirst>" + STANDFIRST + "</p><figure><img src=a><figcaption>" + CAPTION
                        + "</figcaption></figure>" + body(paragraphs(ENGLISH)));
    }

    private static List<String> kept(ArticleCleaner cleaner, String html) {
        return cleaner.clean(ArticleIO.fromHtml(html))
                .text()
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
    }

    @Test
    void keepsTheStoryWithHeadlineStandfirstAndCaption() {
        List<String> kept = kept(CLEANER, full());
        assertThat(kept).startsWith(HEADLINE, STANDFIRST, CAPTION);
        assertThat(kept.subList(3, kept.size())).isEqualTo(ENGLISH);
    }

    @Test
    void bodyOnlyLeavesThemOutAndSaysWhy() {
        assertThat(kept(CLEANER.bodyOnly(), full())).isEqualTo(ENGLISH);
        assertThat(CLEANER.bodyOnly().clean(ArticleIO.fromHtml(full())).removed())
                .filteredOn(span -> span.text().contains(CAPTION))
                .extracting(RemovedSpan::reason)
                .containsExactly("headline, standfirst or caption");
    }

    @Test
    void cleansOtherLanguagesWithoutTheTopicFilter() {
        assertThat(kept(CLEANER, page("Das Freibad wird saniert", body(paragraphs(GERMAN)))))
                .isEmpty();
        assertThat(kept(CLEANER.keepOtherLanguages(), page("Das Freibad wird saniert", body(paragraphs(GERMAN)))))
                .hasSize(4)
                .containsAll(GERMAN);
        assertThat(kept(CLEANER.keepOtherLanguages(), page("市民プール、来夏に再開へ", body(paragraphs(JAPANESE)))))
                .hasSize(4)
                .containsAll(JAPANESE);
    }

    @Test
    void topicFilterAppliesOnlyToEnglishPages() {
        long[] keys = {1};
        TopicModel rejectsAll = TopicModel.of(-5, keys, new double[] {0}, IdfTable.of(keys, new float[] {1}), 0.1, 0.5);
        Model model = NewsModel.of(ParagraphClassifier.builtIn().model()).withTopic(rejectsAll);
        ArticleCleaner cleaner = ArticleCleaner.of(ParagraphClassifier.of(model).withMarkup(Markup.BUILT_IN));

        CleanedArticle english = cleaner.clean(ArticleIO.fromHtml(full()));
        assertThat(english.outcome()).isEqualTo(Outcome.EMPTIED);
        assertThat(english.topic().orElseThrow().status()).isEqualTo(Topic.Status.OFF_TOPIC);
        assertThat(english.removed())
                .filteredOn(span -> span.text().contains("peace treaty"))
                .extracting(RemovedSpan::reason)
                .containsExactly("article is off-topic");
        assertThat(kept(cleaner.anyTopic(), full())).containsAll(ENGLISH);

        CleanedArticle german = cleaner.clean(ArticleIO.fromHtml(page("Freibad", body(paragraphs(GERMAN)))));
        assertThat(german.topic()).contains(Topic.NOT_CHECKED);
        assertThat(german.text()).contains(GERMAN);
    }

    @Test
    void keepsOneParagraphStoriesListsAndTables() {
        assertThat(kept(CLEANER, page(HEADLINE, body(paragraphs(ENGLISH.subList(0, 1))))))
                .containsExactly(HEADLINE, ENGLISH.get(0));
        String list = "<ol>" + paragraphs(ENGLISH).replace("p>", "li>") + "</ol>";
        assertThat(kept(CLEANER, page(HEADLINE, body(list)))).containsAll(ENGLISH);
        String table = "<table><tr><th>Goods<th>Tonnes<tr><td>Wheat<td>410<tr><td>Fuel<td>95</table>";
        assertThat(kept(CLEANER, page(HEADLINE, body(paragraphs(ENGLISH) + table))))
                .contains("Goods", "Tonnes", "Wheat", "410", "Fuel", "95");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<div hidden id='S:0'>%s</div>",
                "<div hidden=until-found>%s</div>",
                "<div style='-webkit-backface-visibility:hidden'>%s</div>",
                "<div style='display:none'>%s</div>",
                "<div style='visibility:hidden'><div hidden>%s</div><p hidden>Loading</p></div>",
                "<noscript>%s</noscript>",
                "<details><summary>Full text</summary>%s</details>"
            })
    void keepsAStoryThatIsHiddenAtFirst(String wrapper) {
        assertThat(kept(CLEANER, page(HEADLINE, wrapper.formatted(body(paragraphs(ENGLISH))))))
                .containsAll(ENGLISH)
                .doesNotContain("Loading", COMMENT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<p>%s</p><p>%s</p><button>More</button><div hidden><p>%s</p><p>%s</p></div>",
                "<p>%s</p><p>%s</p><p>%s</p><div style='display:none'><p>%s</p></div>",
                "<div><p>%s</p><p>%s</p></div><div hidden><p>%s</p><p>%s</p></div>",
                "<p>%s</p><p hidden>%s</p><div></div><p hidden>%s</p><p hidden>%s</p>",
                "<p hidden>%s</p><p hidden>%s</p><p hidden>%s</p><p hidden>%s</p>"
            })
    void readsTheHiddenRestOfAStoryButNotAHiddenNotice(String layout) {
        String notice = "<div><div hidden><p>" + COMMENT.replace("lorry", "train") + "</p></div></div>";
        String html = page(HEADLINE, body(layout.formatted(ENGLISH.toArray())) + notice);
        assertThat(ArticleIO.fromHtml(html).article().text()).contains(ENGLISH).doesNotContain("first train");
    }

    @Test
    void readsAHiddenStoryOfShortJapaneseParagraphs() {
        List<String> cut = JAPANESE.stream().map(text -> text.substring(0, 30)).toList();
        assertThat(ArticleIO.fromHtml("<h1>市民プール</h1><div hidden>" + paragraphs(cut))
                        .article()
                        .text())
                .contains(cut);
    }

    @Test
    void dropsASecondCopyOfTheStoryAndCommentsThatOutweighIt() {
        assertThat(kept(CLEANER, page(HEADLINE, body(paragraphs(ENGLISH) + paragraphs(ENGLISH)))))
                .containsOnlyOnceElementsOf(ENGLISH);
        StringBuilder comments = new StringBuilder();
        for (int i = 0; i < 12; i++) {
            comments.append("<div class=comment-text><p>" + ENGLISH.get(i % 4) + " Opinion " + i + ".</p></div>");
        }
        assertThat(kept(CLEANER, page(HEADLINE, body(paragraphs(ENGLISH)) + comments)))
                .containsAll(ENGLISH)
                .noneMatch(line -> line.contains("Opinion"));
    }

    @Test
    void textModelDecidesWhereMarkupSaysNothing() {
        assertThat(kept(CLEANER, paragraphs(ENGLISH) + "<p>Sign up for our newsletter</p>"))
                .isEqualTo(ENGLISH);
        assertThat(kept(CLEANER.anyTopic(), paragraphs(GERMAN))).isEqualTo(GERMAN);
        assertThat(kept(CLEANER.anyTopic(), paragraphs(GERMAN.subList(0, 1)))).hasSize(1);
        assertThat(CLEANER.clean(ArticleIO.fromHtml("")).text()).isEmpty();
    }

    @Test
    void reportsAnErrorPage() {
        String message =
                "<p>Sorry, the page you are looking for could not be found. It may have been moved or deleted.</p>";
        assertThat(CLEANER.clean(ArticleIO.fromHtml(page("Page not found", body(message))))
                        .outcome())
                .isEqualTo(Outcome.ERROR_PAGE);
    }

    @Test
    void otherModelsAndTextOnlyIgnoreMarkup() {
        WebPage page = ArticleIO.fromHtml(page("Das Freibad wird saniert", body(paragraphs(GERMAN))));
        String byText = CLEANER.keepOtherLanguages().clean(page.article()).text();
        assertThat(byText).isNotEqualTo(CLEANER.keepOtherLanguages().clean(page).text());
        assertThat(CLEANER.keepOtherLanguages().textOnly().clean(page).text()).isEqualTo(byText);
        ParagraphClassifier own =
                ParagraphClassifier.of(ParagraphClassifier.builtIn().model());
        assertThat(ArticleCleaner.of(own).keepOtherLanguages().clean(page).text())
                .isEqualTo(byText);
    }

    @Test
    void phraseRulesOverrideTheMarkupModel() {
        assertThat(kept(CLEANER.keep("first lorry").drop("peace treaty"), full()))
                .contains(COMMENT)
                .doesNotContain(ENGLISH.get(3));
    }

    @Test
    void reasonsAddUpToTheScoreOnRandomMarkup() {
        List<String> pieces = List.of(
                "<p>",
                "</p>",
                "<div class=story>",
                "</div>",
                "<a href=x>",
                "</a>",
                "<br>",
                "<pre>",
                "\n",
                "&nbsp;",
                "\u2028",
                "<table><tr><td>",
                "<h1>",
                "<q>",
                "</q>",
                "<figcaption>",
                "<div hidden>",
                "<img>",
                "x",
                ENGLISH.get(0),
                JAPANESE.get(0));
        for (int seed = 0; seed < 30 * CASE_FACTOR; seed++) {
            Random random = new Random(seed);
            WebPage page = ArticleIO.fromHtml(random.ints(random.nextInt(60), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining()));
            List<Explanation> all = ParagraphClassifier.builtIn().explain(page);
            assertThat(all).as("seed " + seed).hasSameSizeAs(page.article().paragraphs());
            for (Explanation why : all) {
                double sum = why.reasons().stream().map(Reason::contribution).reduce(0.0, Double::sum);
                assertThat(sum).as("seed " + seed).isEqualTo(why.score());
            }
        }
    }

    @Test
    @Tag("slow")
    void handlesDeepNesting() {
        String html = "<div class=a><span>x</span>".repeat(20_000) + paragraphs(GERMAN);
        assertThat(ArticleIO.fromHtml(html).article().paragraphs()).hasSize(20_003);
        assertThat(kept(CLEANER.anyTopic(), html)).containsAll(GERMAN);
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            quoteCharacter = '`',
            value = {
                "<h1>Big</h1><p class=author>By Someone</p><time datetime=2024-01-02>Today</time> => ||||",
                "<html lang=de-CH><title>A &amp; B</title><link rel=canonical href='https://example.org/a'> => A & B|||de-CH|https://example.org/a",
                "<title>T | Site</title><meta property=og:title content=T><meta name=author content=Desk>"
                        + "<meta property=article:author content='https://example.org/desk'>"
                        + "<meta property=article:published_time content=2024-01-02> => T|Desk|2024-01-02||",
                "<script type=application/ld+json>{\"@graph\":[{\"@type\":[\"NewsArticle\"],\"headline\":\"H\",\"author\":"
                        + "[{\"@id\":\"#a\"},\"Wire\"],\"datePublished\":\"2023\",\"inLanguage\":\"fr\"},"
                        + "{\"@id\":\"#a\",\"name\":\"Desk\"}]}</script> => H|Desk; Wire|2023|fr|",
                "<script type=application/ld+json>{\"@type\":\"ItemList\",\"itemListElement\":[{\"@type\":\"Article\","
                        + "\"headline\":\"Other\"}]}</script><svg><title>Icon</title></svg> => ||||",
                "<script type=application/ld+json>{broken</script><meta property=og:url content=u> => ||||u",
            })
    void metadataIsOnlyWhatThePageDeclares(String html, String fields) {
        String[] expected = fields.split("\\|", -1);
        assertThat(ArticleIO.fromHtml(html).metadata())
                .isEqualTo(new PageMetadata(expected[0], expected[1], expected[2], expected[3], expected[4]));
    }

    @Test
    void everyContainerOfAPageGivesTheSameTextAndMetadata() throws IOException {
        String html = page("Das Freibad wird saniert", body(paragraphs(GERMAN)));
        String warc =
                "WARC/1.0\r\nWARC-Type: resource\r\nWARC-Target-URI: https://example.org/\r\nContent-Type: text/html\r\n"
                        + "Content-Length: " + html.getBytes(StandardCharsets.UTF_8).length + "\r\n\r\n" + html
                        + "\r\n\r\n";
        String mhtml = "MIME-Version: 1.0\r\nContent-Type: multipart/related; boundary=b\r\n\r\n--b\r\n"
                + "Content-Type: text/html; charset=utf-8\r\n\r\n" + html + "\r\n--b--\r\n";
        String expected =
                JsonObject.quote(CLEANER.clean(ArticleIO.fromHtml(html)).text());
        for (List<String> file : List.of(
                List.of("a.html", html),
                List.of("a.warc", warc),
                List.of("a.mhtml", mhtml),
                List.of("a.jsonl", "{\"text\": " + JsonObject.quote(html) + "}\n"),
                List.of("a.csv", "id,text\n1,\"" + html.replace("\"", "\"\"") + "\"\n"))) {
            StringBuilder out = new StringBuilder();
            byte[] bytes = file.get(1).getBytes(StandardCharsets.UTF_8);
            try (Documents documents =
                    ArticleIO.open(new ByteArrayInputStream(bytes), file.get(0), ReadOptions.DEFAULT)) {
                ArticleIO.writeCleaned(
                        documents,
                        CLEANER,
                        OutputFormat.JSONL,
                        out,
                        (Document.Failed failure) -> out.append(failure.reason()));
            }
            assertThat(out)
                    .as(file.get(0))
                    .contains(expected, "\"title\": \"Das Freibad wird saniert | Daily Example\"");
        }
    }

    @Test
    void modelFileRoundTripsAndDamageIsDetected() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        MarkupModel.builtIn().write(out);
        byte[] bytes = out.toByteArray();
        Markup read = Markup.read(new ByteArrayInputStream(bytes));
        assertThat(kept(CLEANER.with(ParagraphClassifier.builtIn().anyTopic().withMarkup(read)), full()))
                .isEqualTo(kept(CLEANER, full()));
        assertThatThrownBy(() -> MarkupModel.read(new ByteArrayInputStream(Arrays.copyOf(bytes, bytes.length - 9))))
                .isInstanceOf(ModelFormatException.class);
    }
}

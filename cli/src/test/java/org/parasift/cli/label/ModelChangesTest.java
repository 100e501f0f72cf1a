package org.parasift.cli.label;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Browser;
import org.parasift.text.Article;

/** Compares the changes that the panel shows in a real browser with the files that {@code clean} writes. */
@Tag("slow")
@Tag("ci")
class ModelChangesTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String TITLE = "<b>Trade</b> talks with the European Union";
    private static final String FOOTER = "The government has praised the work of this newsroom.";

    /** Only its title lets this article pass the topic filter. */
    private static final Article VAGUE = Article.of(
            "vague",
            List.of(
                    "Steel mills and wine growers met on Monday to discuss their prices.",
                    "They hope that the contract will be signed this year."));

    @TempDir
    Path folder;

    @Test
    void thePanelNamesAndCountsWhatCleanChanges() throws IOException, InterruptedException {
        List<Article> articles = Stream.of(Stories.tradeTalks(), List.of(VAGUE), Stories.onTopic(), Stories.recipes())
                .flatMap(List::stream)
                .toList();
        write(articles);
        try (LabelProcess label = LabelProcess.start(folder, "crawl.jsonl", "-osite.csv");
                Browser browser = Browser.open(folder, label.link, 1100, 740)) {
            browser.await(Served.ACCEPTS);
            for (int number : List.of(0, 1, 2, 3, 9, 10, 11, 14)) {
                open(browser, number, articles.get(number).id());
                String button = number < 4 ? "off-topic" : "relevant";
                browser.click("#" + button);
                browser.await("document.getElementById('" + button + "').ariaPressed === 'true'");
            }
            save(browser);

            Map<String, List<String>> before = clean("built-in");
            Map<String, List<String>> after = clean(folder.resolve("site.psm"));
            assertThat(emptiedOnlyIn(after, before))
                    .as("articles that nobody labelled are lost too")
                    .contains("trade-0", "trade-7", VAGUE.id());
            assertThat(ids(browser, "emptied")).isEqualTo(emptiedOnlyIn(after, before));
            assertThat(ids(browser, "regained")).contains("recipe-0").isEqualTo(emptiedOnlyIn(before, after));
            assertCounts(browser, articles, before, after);
            assertThat(browser.value("document.querySelector('.changes').id")).isEqualTo("emptied");
            assertThat(browser.value("document.querySelector('#emptied li:last-child').textContent"))
                    .isEqualTo(TITLE + "vague · off-topic · not labelled");

            browser.value("document.querySelector('#emptied li:last-child button').click()");
            browser.await("document.getElementById('place').textContent === 'vague'");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    void theWholeInputIsComparedAndACutListSaysSo() throws IOException, InterruptedException {
        List<Article> articles = withFooters();
        write(articles);
        try (LabelProcess label = LabelProcess.start(folder, "crawl.jsonl", "-osite.csv", "--sample=30");
                Browser browser = Browser.open(folder, label.link, 1100, 740)) {
            for (int done = 1; done <= 5; done++) {
                browser.await(Served.ACCEPTS);
                browser.press("k");
                browser.press("d");
                browser.press("Enter");
                browser.await("document.getElementById('done').textContent === '" + done + "'");
            }
            save(browser);

            Map<String, List<String>> before = clean("built-in");
            Map<String, List<String>> after = clean(folder.resolve("site.psm"));
            assertCounts(browser, articles, before, after);
            long removed = linesOnlyIn(before, after);
            assertThat(removed).isGreaterThan(100);
            assertThat(browser.value("document.querySelectorAll('#removed li').length"))
                    .isEqualTo("100");
            assertThat(browser.value("document.querySelector('h4.removed').textContent"))
                    .contains("the first 100 of " + removed + ",");
            assertThat(browser.value("document.querySelector('#removed li').textContent"))
                    .matches(FOOTER + "in story-\\d+, which loses [.0-9]+% of its text");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    void anArticleWithASharedIdIsNamedAsInTheListsOfClean() throws IOException, InterruptedException {
        List<Article> articles = Stream.of(Stories.tradeTalks(), Stories.onTopic(), Stories.recipes())
                .flatMap(List::stream)
                .map(article -> new Article("same", article.text(), article.paragraphs()))
                .toList();
        write(articles);
        try (LabelProcess label = LabelProcess.start(folder, "crawl.jsonl", "-osite.csv");
                Browser browser = Browser.open(folder, label.link, 1100, 740)) {
            browser.await(Served.ACCEPTS);
            for (int number : List.of(0, 1, 2, 3, 8, 9, 10, 13)) {
                open(browser, number, number == 0 ? "same" : "same (" + (number + 1) + ")");
                String button = number < 4 ? "off-topic" : "relevant";
                browser.click("#" + button);
                browser.await("document.getElementById('" + button + "').ariaPressed === 'true'");
            }
            save(browser);
            assertThat(ids(browser, "emptied"))
                    .contains("same#crawl:1", "same#crawl:2")
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void aComparisonOfTheSampleAloneSaysSo() throws IOException, InterruptedException {
        write(Stories.onTopic());
        try (LabelProcess label = LabelProcess.start(folder, "crawl.jsonl", "-osite.csv", "--sample=2");
                Browser browser = Browser.open(folder, label.link, 1100, 740)) {
            browser.await(Served.ACCEPTS);
            browser.press("k");
            browser.await("!document.getElementById('try').disabled");
            Files.delete(folder.resolve("crawl.jsonl"));
            save(browser);
            assertThat(browser.value("document.getElementById('tried').textContent"))
                    .contains("Only 2 of 5 articles were compared", "could not be read again");
        }
    }

    /** Returns 120 different articles that end with the same sentence. */
    private static List<Article> withFooters() {
        List<String> countries = List.of(
                "Iran", "Iraq", "Syria", "Russia", "China", "Egypt", "Turkey", "Israel", "Sudan", "Libya", "Yemen",
                "Mali");
        List<Article> articles = new ArrayList<>();
        for (int i = 0; i < 120; i++) {
            String word = "" + (char) ('a' + i % 26) + (char) ('a' + i / 26);
            String story = "The army of " + countries.get(i % countries.size()) + " shelled the town of " + word
                    + "stan after the ceasefire at " + word + "grad had failed, the envoy " + word + "son said.";
            articles.add(Article.of("story-" + i, List.of(story, FOOTER)));
        }
        return articles;
    }

    private void write(List<Article> articles) throws IOException {
        Files.write(
                folder.resolve("crawl.jsonl"),
                articles.stream()
                        .map(article -> JSON.createObjectNode()
                                .put("id", article.id())
                                .put("title", article.equals(VAGUE) ? TITLE : "")
                                .put("text", article.text())
                                .toString())
                        .toList());
    }

    private static void open(Browser browser, int number, String id) throws InterruptedException {
        browser.value("openArticle(" + number + ")");
        browser.await("document.getElementById('place').textContent === '" + id + "'");
    }

    private static void save(Browser browser) throws InterruptedException {
        ModelPanelTest.saveModel(browser);
        browser.value("document.getElementById('anyway')?.click()");
        browser.await("document.querySelector('.command') !== null");
    }

    /** Returns the lines that {@code clean} writes for each id. */
    private Map<String, List<String>> clean(Object model) throws IOException {
        Path output = folder.resolve("clean.jsonl");
        Run.in(folder, "", "clean", "-m", model, folder.resolve("crawl.jsonl"), "-o", output)
                .succeeded();
        Map<String, List<String>> lines = new LinkedHashMap<>();
        for (String line : Files.readAllLines(output)) {
            JsonNode record = JSON.readTree(line);
            lines.put(
                    record.path("id").asText(),
                    record.path("text").asText().lines().toList());
        }
        return lines;
    }

    private static void assertCounts(
            Browser browser, List<Article> articles, Map<String, List<String>> before, Map<String, List<String>> after)
            throws InterruptedException {
        long paragraphs = articles.stream()
                .mapToLong(article -> article.paragraphs().size())
                .sum();
        assertThat(texts(browser, ".totals tbody :is(th, td)"))
                .containsExactly(
                        "Articles kept, of " + articles.size(),
                        Long.toString(kept(before)),
                        Long.toString(kept(after)),
                        "Paragraphs removed, of " + paragraphs,
                        Long.toString(paragraphs - lines(before)),
                        Long.toString(paragraphs - lines(after)));
        assertThat(texts(browser, ".difference"))
                .containsExactly("The adapted model removes " + linesOnlyIn(before, after)
                        + " paragraphs that the original kept, and keeps " + linesOnlyIn(after, before)
                        + " that it removed.");
    }

    private static long kept(Map<String, List<String>> output) {
        return output.values().stream().filter(lines -> !lines.isEmpty()).count();
    }

    private static long lines(Map<String, List<String>> output) {
        return output.values().stream().mapToLong(List::size).sum();
    }

    private static long linesOnlyIn(Map<String, List<String>> output, Map<String, List<String>> other) {
        return output.entrySet().stream()
                .flatMap(article -> article.getValue().stream()
                        .filter(line ->
                                !other.getOrDefault(article.getKey(), List.of()).contains(line)))
                .count();
    }

    private static List<String> emptiedOnlyIn(Map<String, List<String>> output, Map<String, List<String>> other) {
        return output.keySet().stream()
                .filter(id -> List.of().equals(output.get(id)) && !List.of().equals(other.get(id)))
                .toList();
    }

    private static List<String> ids(Browser browser, String list) throws InterruptedException {
        return texts(browser, "#" + list + " .source").stream()
                .map(source -> source.substring(0, source.indexOf(" · ")))
                .toList();
    }

    private static List<String> texts(Browser browser, String selector) throws InterruptedException {
        return browser.value(
                        "[...document.querySelectorAll('" + selector + "')].map(one => one.textContent).join('\\n')")
                .lines()
                .toList();
    }
}

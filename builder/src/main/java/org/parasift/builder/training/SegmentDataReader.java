package org.parasift.builder.training;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.builder.data.LabelFiles;
import org.parasift.builder.data.LanguageText;
import org.parasift.builder.data.NewsData;
import org.parasift.builder.data.NewsDataReader;
import org.parasift.builder.data.OtherLanguageData;
import org.parasift.builder.data.RawArticle;
import org.parasift.builder.data.RecentArticles;
import org.parasift.builder.data.WebPages;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.builder.examples.PageBlocks;
import org.parasift.builder.examples.Phrases;
import org.parasift.builder.examples.WrittenTexts;
import org.parasift.builder.segments.Attachments;
import org.parasift.builder.segments.BrokenPages;
import org.parasift.builder.segments.GroundTruth;
import org.parasift.builder.segments.LabelledLines;
import org.parasift.builder.segments.ScrapedPage;
import org.parasift.builder.segments.SegmentData;
import org.parasift.classify.LanguageIdModel;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.markup.JsonLines;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.internal.text.Hashes;

/** Selects the texts that train the segmenter. None is from a site of the blind test set. */
final class SegmentDataReader {
    /** An unlabelled article with fewer lines, or with a longer one, may itself lack line breaks. */
    private static final int MIN_LINES = 4;

    private static final int MAX_LINE_LENGTH = 1200;

    /** The lists of {@link Phrases} that are inserted into articles, and the number of phrases drawn from them. */
    private static final List<String> ATTACHMENT_LISTS =
            List.of("credits", "more-credits", "more-credits", "glued", "glued", "pointers", "more-tails");

    private static final int ATTACHMENTS = 5000;

    /** The output of real scrapers for some of the {@link WebPages#FILES}. */
    static final String SCRAPED = "html/scraped-dev.jsonl.xz";

    /** The scrapers in that file that keep the lines, and write no Markdown. */
    private static final Set<String> LINE_SCRAPERS = Set.of("p newline", "inscriptis", "trafilatura", "newspaper");

    private SegmentDataReader() {}

    static SegmentData read(Path folder, LabelFiles labels, LanguageIdModel identifier, Settings settings)
            throws IOException {
        NewsData data = NewsDataReader.read(folder, labels, settings);
        NewsFolds folds = NewsFolds.bySite(data, settings.integer("folds"), settings.seed());
        RecentArticles recent = RecentArticles.read(folder, labels);
        OtherLanguageData otherLanguages = OtherLanguageData.read(
                folder, labels.topicFolder(), recent.otherLanguages(), recent.testSites(), settings);
        List<Example> pages = data.pages().stream()
                .filter(row -> !NewsExamples.isWebPage(row) && !WrittenTexts.isWritten(row))
                .toList();
        List<RawArticle> raw = NewsExamples.everyNth(data.raw(), 0, settings.integer("segments.unlabelled-interval"));
        Set<String> labelled = new HashSet<>(Example.byArticle(data.labelled()).keySet());
        List<LabelledLines> unlabelled = Stream.concat(raw.stream(), recent.allButTest(folder).stream())
                .filter(one -> !labelled.contains(one.article().id()))
                .map(one -> LabelledLines.unlabelled(one.article(), one.site()))
                .filter(SegmentDataReader::hasLineBreaks)
                .map(Attachments::withCreditsApart)
                .filter(one ->
                        identifier.identify(String.join("\n", one.texts())).equals(LanguageDetector.ENGLISH))
                .toList();
        List<JsonNode> webPages = webPages(folder, recent.testSites());
        return new SegmentData(
                articles(data.labelled()),
                articles(pages),
                unlabelled,
                otherLanguages.texts().stream()
                        .filter(LanguageText::isScraped)
                        .map(text -> LabelledLines.of(text.rows()))
                        .toList(),
                scraped(folder, webPages, otherLanguages.testSites(), Set.of()),
                brokenPages(webPages),
                attachments(data.headlines(), settings),
                folds::foldOfAnySite);
    }

    private static List<LabelledLines> articles(List<Example> rows) {
        return Example.byArticle(rows).values().stream()
                .map(LabelledLines::of)
                .map(Attachments::withCreditsApart)
                .toList();
    }

    private static List<String> attachments(List<String> headlines, Settings settings) {
        SplittableRandom random = new SplittableRandom(settings.seed());
        return Stream.generate(() -> attachment(headlines, random))
                .limit(ATTACHMENTS)
                .toList();
    }

    private static String attachment(List<String> headlines, SplittableRandom random) {
        String list = ATTACHMENT_LISTS.get(random.nextInt(ATTACHMENT_LISTS.size()));
        String phrase = Phrases.draw(list, random);
        return list.equals("pointers") ? phrase + " " + headlines.get(random.nextInt(headlines.size())) : phrase;
    }

    private static boolean hasLineBreaks(LabelledLines article) {
        return article.texts().size() >= MIN_LINES
                && article.texts().stream().allMatch(text -> text.length() <= MAX_LINE_LENGTH);
    }

    private static List<JsonNode> webPages(Path folder, Set<String> testSites) throws IOException {
        List<JsonNode> pages = new ArrayList<>();
        for (String name : WebPages.FILES) {
            JsonLines.read(folder.resolve(name), List.of(), new HashMap<>(), (page, line) -> pages.add(page));
        }
        return pages.stream().filter(page -> !testSites.contains(site(page))).toList();
    }

    /** Returns the pages with merged lines that train the segmenter, and those of some scrapers that keep the lines. */
    static List<ScrapedPage> scrapedForNetwork(Path folder, Set<String> testSites, Map<String, String> hashes)
            throws IOException {
        hashes.put(
                String.valueOf(Path.of(SCRAPED).getFileName()),
                Hashes.sha256(Files.readAllBytes(folder.resolve(SCRAPED))));
        return scraped(folder, webPages(folder, testSites), testSites, LINE_SCRAPERS);
    }

    private static List<ScrapedPage> scraped(
            Path folder, List<JsonNode> pages, Set<String> testSites, Set<String> others) throws IOException {
        Map<String, Map<String, String>> textsOfPage = new HashMap<>();
        JsonLines.read(folder.resolve(SCRAPED), List.of("id", "scraper"), new HashMap<>(), (text, line) -> {
            String scraper = text.path("scraper").asText();
            if (ScrapedPage.MERGING_SCRAPERS.contains(scraper) || others.contains(scraper)) {
                textsOfPage
                        .computeIfAbsent(text.path("id").asText(), id -> new TreeMap<>())
                        .put(scraper, text.path("text").asText());
            }
        });
        return pages.parallelStream()
                .filter(page -> !testSites.contains(site(page)))
                .flatMap(page -> labelled(page, textsOfPage.get(page.path("id").asText())).stream())
                .toList();
    }

    /** Labels a page's texts, given by scraper. A page without any is scraped with jsoup. */
    private static List<ScrapedPage> labelled(JsonNode page, @Nullable Map<String, String> stored) {
        Map<String, String> texts = stored != null
                ? stored
                : Map.of("jsoup", PageBlocks.onOneLine(page.path("html").asText()));
        GroundTruth truth = new GroundTruth(page);
        List<ScrapedPage> labelled = new ArrayList<>();
        texts.forEach((scraper, text) -> truth.label(text)
                .map(scrape -> new ScrapedPage(page.path("id").asText(), site(page), scraper, isEnglish(page), scrape))
                .ifPresent(labelled::add));
        return labelled;
    }

    private static boolean isEnglish(JsonNode page) {
        return page.path("language").asText().equals(LanguageDetector.ENGLISH);
    }

    private static List<LabelledLines> brokenPages(List<JsonNode> pages) {
        return pages.parallelStream()
                .filter(SegmentDataReader::isEnglish)
                .flatMap(page ->
                        BrokenPages.of(
                                page.path("id").asText(),
                                site(page),
                                page.path("html").asText())
                                .stream())
                .toList();
    }

    private static String site(JsonNode page) {
        return NewsExamples.domain(page.path("site").asText());
    }
}

package org.parasift.builder.measures;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.markup.JsonLines;

/** Pages with their ground truth, and the text that each scraper extracted from them. */
public final class ScraperCorpus {
    /**
     * A page without its markup.
     *
     * @param body the ground truth
     * @param forgiven passages that are neither story nor boilerplate, such as the headline and captions
     * @param texts the extracted texts by scraper, in file order
     */
    public record Page(
            String id,
            String site,
            String language,
            String title,
            String body,
            List<String> forgiven,
            Map<String, String> texts) {}

    private final List<Page> pages;
    private final SortedMap<String, String> hashes;

    private ScraperCorpus(List<Page> pages, SortedMap<String, String> hashes) {
        this.pages = pages;
        this.hashes = hashes;
    }

    /**
     * Reads two JSONL files, which may be compressed, and keeps at most {@code limit} pages that have a text.
     *
     * @throws InputException if a page or text appears twice, or a text has no page
     */
    public static ScraperCorpus read(Path pageFile, Path textFile, int limit) throws IOException {
        ScraperCorpus all = read(pageFile, textFile, (page, scraper) -> true);
        return new ScraperCorpus(all.pages.stream().limit(limit).toList(), all.hashes);
    }

    /** Reads the files like {@link #read(Path, Path, int)}, but keeps only the texts selected by page and scraper. */
    public static ScraperCorpus read(Path pageFile, Path textFile, BiPredicate<Page, String> selected)
            throws IOException {
        SortedMap<String, String> hashes = new TreeMap<>();
        Map<String, Page> pages = new LinkedHashMap<>();
        JsonLines.read(pageFile, List.of("body"), hashes, (json, line) -> {
            // The script that runs the scrapers also names a page without an id by its line.
            String id = json.path("id").asText(Long.toString(line));
            if (pages.put(id, page(id, json)) != null) {
                throw new InputException(pageFile.toString(), line, "id '" + id + "' a second time", "unique ids");
            }
        });
        JsonLines.read(textFile, List.of("scraper", "text"), hashes, (json, line) -> {
            String id = json.path("id").asText();
            String scraper = json.path("scraper").asText();
            Page page = pages.get(id);
            if (page == null) {
                throw new InputException(textFile.toString(), line, "id '" + id + "'", "that of a page in " + pageFile);
            }
            if (selected.test(page, scraper)
                    && page.texts().put(scraper, json.path("text").asText()) != null) {
                String found = "a second text of '" + scraper + "' for id '" + id + "'";
                throw new InputException(textFile.toString(), line, found, "one");
            }
        });
        return new ScraperCorpus(
                pages.values().stream().filter(page -> !page.texts().isEmpty()).toList(), hashes);
    }

    /** Returns the pages that have a text, in file order. */
    public List<Page> pages() {
        return pages;
    }

    /** Returns the SHA-256 of both files, by name. */
    public SortedMap<String, String> hashes() {
        return hashes;
    }

    private static Page page(String id, JsonNode json) {
        String title = json.path("title").asText("");
        Stream<String> others = Stream.of("optional", "extras")
                .flatMap(field -> json.path(field).valueStream())
                .map(JsonNode::asText);
        return new Page(
                id,
                json.path("site").asText(id),
                json.path("language").asText(""),
                title,
                json.path("body").asText(),
                Stream.concat(Stream.of(title), others).toList(),
                new LinkedHashMap<>());
    }
}

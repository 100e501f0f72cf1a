package org.parasift.builder.data;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.builder.examples.LabelTable;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.builder.examples.NewsExamples.Source;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.markup.JsonLines;
import org.parasift.train.internal.markup.LabelledPage;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.internal.text.Hashes;

/** Reads the training texts in languages other than English. None is from a site that results are reported on. */
public final class OtherLanguageData {
    /** Starts the manifest keys of the files' hashes. */
    public static final String HASH = "other-languages.sha256.";

    /** The subfolder of the label folder. Label folders of versions before 0.4.0 do not have it. */
    private static final String FOLDER = "languages";

    private static final String SENTENCES = "languages/sib200-train.jsonl.xz";

    private final Path data;
    private final Settings settings;
    private final Set<String> testSites = new HashSet<>();

    /** The site and language of every article and page, by ID. The output of an extractor has only the ID. */
    private final Map<String, Origin> origins = new HashMap<>();

    private final List<LanguageText> texts = new ArrayList<>();
    private final List<WrittenLine> written = new ArrayList<>();
    private final SortedMap<String, List<String>> otherSentences = new TreeMap<>();

    private final Map<String, String> hashes = new HashMap<>();

    private record Origin(String site, String language) {}

    private OtherLanguageData(Path data, Settings settings) {
        this.data = data;
        this.settings = settings;
    }

    /**
     * Reads the texts of a data folder.
     *
     * @param labels the label folder; without it, no scraped articles or written lines are read
     * @param recent the labelled recent articles in other languages
     * @param recentTestSites the sites of the blind test set of recent articles
     */
    public static OtherLanguageData read(
            Path data, Optional<Path> labels, List<Example> recent, Set<String> recentTestSites, Settings settings)
            throws IOException {
        OtherLanguageData read = new OtherLanguageData(data, settings);
        read.testSites.addAll(recentTestSites);
        Optional<Path> folder = labels.map(root -> root.resolve(FOLDER)).filter(Files::isDirectory);
        if (folder.isPresent()) {
            for (String site : Files.readAllLines(read.hashed(folder.get().resolve("test-sites.txt")))) {
                read.testSites.add(NewsExamples.domain(site));
            }
        }
        Map<String, String> bodies = read.readPages();
        if (folder.isPresent()) {
            read.readScrapedArticles(folder.get(), bodies);
            SelectedArticles.read(data, labels.orElseThrow(), SelectedArticles.OTHER_LANGUAGES, read.hashes)
                    .forEach(read::add);
            read.written.addAll(WrittenLine.read(read.hashed(folder.get().resolve("written.txt"))));
            read.readSentences();
        }
        read.addArticles(recent);
        return read;
    }

    /** Returns the labelled articles and pages. */
    public List<LanguageText> texts() {
        return List.copyOf(texts);
    }

    /** Returns the sites that results are reported on. */
    public Set<String> testSites() {
        return Set.copyOf(testSites);
    }

    public List<WrittenLine> written() {
        return List.copyOf(written);
    }

    /** Returns the sentences for synthetic articles, by language and script. */
    public SortedMap<String, List<String>> otherSentences() {
        return otherSentences;
    }

    /** Returns the entries of the model's manifest: the hashes of the files, except for those of {@code NewsData}. */
    public Map<String, String> manifest() {
        Map<String, String> manifest = new TreeMap<>();
        hashes.forEach((file, hash) -> manifest.put(HASH + file, hash));
        return manifest;
    }

    /** Adds the web pages, and returns the main text of each by ID. */
    private Map<String, String> readPages() throws IOException {
        Map<String, String> bodies = new HashMap<>();
        for (String name : WebPages.FILES) {
            for (JsonNode page : LabelledPage.readLines(data.resolve(name), List.of(), json -> json)) {
                String language = page.path("language").asText();
                if (language.equals(LanguageDetector.ENGLISH)) {
                    continue;
                }
                origins.put(page.path("id").asText(), new Origin(site(page), language));
                bodies.put(page.path("id").asText(), page.path("body").asText());
                for (List<Example> rows : Example.byArticle(WebPages.rows(page, site(page), settings))
                        .values()) {
                    add(new LanguageText(
                            language, !rows.getFirst().article().id().endsWith(WebPages.EXTRACT), rows));
                }
            }
        }
        return bodies;
    }

    private void readScrapedArticles(Path folder, Map<String, String> bodies) throws IOException {
        readLabels(folder.resolve("text-multi.csv"), articles("languages/text-multi.jsonl.xz"));
        readLabels(folder.resolve("text-news.csv"), articles("text-news.jsonl.xz"));
        readLabels(folder.resolve("dev-trafilatura.csv"), articles("html/dev-trafilatura.jsonl.xz"));
        readLabels(folder.resolve("dev-readability.csv"), articles("html/dev-readability.jsonl.xz"));
        readLabels(folder.resolve("html-more.csv"), bodies);
    }

    /** Returns the texts of a file by ID, and records their origins. */
    private Map<String, String> articles(String file) throws IOException {
        Map<String, String> byId = new HashMap<>();
        for (JsonNode article : records(file, "id")) {
            String id = article.path("id").asText();
            byId.put(id, article.path("text").asText());
            origins.putIfAbsent(
                    id, new Origin(site(article), article.path("language").asText()));
        }
        return byId;
    }

    private void readLabels(Path file, Map<String, String> sources) throws IOException {
        addArticles(NewsExamples.join(
                file,
                LabelTable.read(hashed(file)),
                id -> Optional.ofNullable(sources.get(id))
                        .map(text -> new Source(text, origin(id).site())),
                "the data file of that name"));
    }

    private void addArticles(List<Example> rows) {
        for (List<Example> article : Example.byArticle(rows).values()) {
            add(new LanguageText(origin(article.getFirst().article().id()).language(), false, article));
        }
    }

    private Origin origin(String id) {
        return origins.getOrDefault(id, new Origin("", LanguageText.UNNAMED));
    }

    private void add(LanguageText text) {
        if (!testSites.contains(text.site())) {
            texts.add(text);
        }
    }

    private void readSentences() throws IOException {
        List<JsonNode> all = records(SENTENCES, "text");
        int interval = settings.integer("other-languages.wording.sentence-interval");
        for (int i = 0; i < all.size(); i++) {
            String language = all.get(i).path("language").asText();
            if (i % interval != 0) {
                otherSentences
                        .computeIfAbsent(language, key -> new ArrayList<>())
                        .add(all.get(i).path("text").asText());
            }
        }
    }

    private List<JsonNode> records(String file, String requiredField) throws IOException {
        List<JsonNode> records = new ArrayList<>();
        JsonLines.read(data.resolve(file), List.of(requiredField), hashes, (json, line) -> records.add(json));
        return records;
    }

    private Path hashed(Path file) throws IOException {
        hashes.put(String.valueOf(file.getFileName()), Hashes.sha256(Files.readAllBytes(file)));
        return file;
    }

    private static String site(JsonNode record) {
        return NewsExamples.domain(record.path("site").asText());
    }
}

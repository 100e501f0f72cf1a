package org.parasift.builder.data;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.parasift.builder.examples.LabelTable;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.builder.examples.SubjectTable;
import org.parasift.builder.examples.WrittenTexts;
import org.parasift.builder.settings.BuiltInSettings;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.Sure;
import org.parasift.train.internal.markup.JsonLines;
import org.parasift.train.internal.settings.Settings;

/**
 * Reads the training data of the built-in model. The folder must contain {@code articles-dev.csv}, {@code
 * articles-other.csv}, {@code pages-train.csv}, {@code headlines.csv}, {@code articles-raw.jsonl.gz}, {@code
 * fresh-articles.csv}, {@code fresh-pages.csv} and the web pages in {@code html/}, and the texts of the recent and the
 * selected articles if they are labelled. Label files refer to its paragraphs by article ID and index.
 */
public final class NewsDataReader {
    private static final List<ArticleSubject> TOPICS =
            List.of(ArticleSubject.GEOPOLITICS, ArticleSubject.MIXED, ArticleSubject.OTHER);

    /** Replaces a line of invisible characters, which label files count as a paragraph. */
    private static final String INVISIBLE = "-";

    /** The label file whose rows replace labels in the data folder's own files. */
    private static final String REVISED = "revised.csv";

    private final TreeMap<String, String> hashes = new TreeMap<>();

    private final Settings settings;

    private NewsDataReader(Settings settings) {
        this.settings = settings;
    }

    /** Reads a data folder and its label files; throws {@link InputException} if a file is invalid. */
    public static NewsData read(Path folder, LabelFiles labels) throws IOException {
        return read(folder, labels, BuiltInSettings.defaults());
    }

    public static NewsData read(Path folder, LabelFiles labels, Settings settings) throws IOException {
        return new NewsDataReader(settings).all(folder, labels);
    }

    private NewsData all(Path folder, LabelFiles labelFiles) throws IOException {
        List<RawArticle> raw = raw(folder.resolve("articles-raw.jsonl.gz"));
        if (labelFiles.subjects().isPresent()) {
            setTopics(raw, labelFiles.subjects().get());
        }
        CsvColumns bySource = new CsvColumns("article", "paragraph", "label", "text", "kind", "sure", "source");
        List<Example> pages = csv(folder.resolve("pages-train.csv"), bySource).stream()
                .map(NewsDataReader::withDomain)
                .toList();
        List<Example> labelled = new ArrayList<>(csv(folder.resolve("articles-dev.csv"), CsvColumns.USUAL));
        labelled.addAll(csv(folder.resolve("articles-other.csv"), CsvColumns.USUAL));
        Map<String, RawArticle> sources = new HashMap<>();
        raw.forEach(one -> sources.put(one.article().id(), one));
        pages.forEach(row -> sources.put(row.article().id(), new RawArticle(row.article(), row.site(), "", "")));
        labelled.addAll(fresh(folder.resolve("fresh-articles.csv")));
        RecentArticles recent = RecentArticles.read(folder, labelFiles);
        labelled.addAll(recent.english());
        hashes.putAll(recent.hashes());
        Set<String> pageIds = pages.stream().map(row -> row.article().id()).collect(Collectors.toSet());
        List<Example> pagesRead = new ArrayList<>();
        Set<String> chosen = new HashSet<>();
        for (Path file : labelFiles.paragraphs()) {
            if (file.endsWith(REVISED)) {
                revise(labelled, file);
                continue;
            }
            for (Example row : labels(file, sources, chosen)) {
                chosen.add(row.article().id());
                (pageIds.contains(row.article().id()) ? pagesRead : labelled).add(row);
            }
        }
        for (Example row : recent.withoutTest(selected(folder, labelFiles))) {
            chosen.add(row.article().id());
            labelled.add(row);
        }
        // Labels of a label file replace those that the collection gives the same page.
        pages.stream().filter(row -> !chosen.contains(row.article().id())).forEach(pagesRead::add);
        pagesRead.addAll(fresh(folder.resolve("fresh-pages.csv")));
        for (String name : WebPages.FILES) {
            pagesRead.addAll(englishWebPages(folder.resolve(name)));
        }
        if (labelFiles.topicFolder().isPresent()) {
            pagesRead.addAll(WrittenTexts.read(labelFiles.topicFolder().get(), hashes));
        }
        List<Example> headlines = csv(folder.resolve("headlines.csv"), CsvColumns.USUAL.withLabel("kind"));
        Set<String> clickbait = headlines.stream()
                .filter(row -> row.label().equals("clickbait"))
                .map(Example::text)
                .collect(Collectors.toSet());
        List<String> titles = headlines.stream().map(Example::text).toList();
        Map<String, Integer> clusters = NewsData.clusters(labelled, pagesRead, raw);
        return new NewsData(labelled, pagesRead, raw, titles, clickbait, clusters, chosen, hashes)
                .withoutSites(recent.testSites());
    }

    private List<Example> selected(Path folder, LabelFiles labels) throws IOException {
        if (labels.topicFolder().isEmpty()) {
            return List.of();
        }
        return SelectedArticles.read(folder, labels.topicFolder().get(), SelectedArticles.ENGLISH, hashes).stream()
                .flatMap(article -> article.rows().stream())
                .toList();
    }

    private List<Example> englishWebPages(Path file) throws IOException {
        List<JsonNode> records = new ArrayList<>();
        JsonLines.read(file, List.of(), hashes, (page, line) -> records.add(page));
        return records.parallelStream()
                .filter(page -> page.path("language").asText().equals("en"))
                .flatMap(
                        page -> WebPages.rows(
                                page, NewsExamples.domain(page.path("site").asText()), settings)
                                .stream())
                .toList();
    }

    private void revise(List<Example> rows, Path file) throws IOException {
        LabelTable table = LabelTable.read(file);
        hashes.put(file.getFileName().toString(), table.hash());
        Map<String, LabelTable.Row> revised = new HashMap<>();
        table.rows().forEach(row -> revised.put(row.article() + " " + row.paragraph(), row));
        rows.replaceAll(row -> {
            LabelTable.Row label = revised.get(row.article().id() + " " + row.paragraph());
            return label == null ? row : row.withLabel(label.label(), label.kind(), label.sure());
        });
    }

    private List<Example> csv(Path file, CsvColumns columns) throws IOException {
        Corpus corpus = CorpusReader.readCsv(file, columns);
        hashes.putAll(corpus.sha256ByFile());
        return corpus.examples();
    }

    /** Reads the recent texts whose licence permits training. */
    private List<Example> fresh(Path file) throws IOException {
        CsvColumns byLicence = new CsvColumns("article", "paragraph", "label", "text", "kind", "sure", "licence");
        Set<String> unlicensed = csv(file, byLicence).stream()
                .filter(row -> row.site().equals("none"))
                .map(row -> row.article().id())
                .collect(Collectors.toSet());
        return csv(file, CsvColumns.USUAL).stream()
                .filter(row -> !unlicensed.contains(row.article().id()))
                .toList();
    }

    /** Replaces a source such as {@code cleaneval www.example.org} with its domain. */
    private static Example withDomain(Example row) {
        return row.withSite(NewsExamples.domain(row.site().substring(row.site().lastIndexOf(' ') + 1)));
    }

    private List<RawArticle> raw(Path file) throws IOException {
        List<RawArticle> articles = new ArrayList<>();
        JsonLines.read(file, List.of("id", "text"), hashes, (json, line) -> {
            List<String> paragraphs = json.path("text")
                    .asText()
                    .lines()
                    .filter(paragraph -> !paragraph.isBlank())
                    .map(paragraph -> ParagraphSplitter.trim(paragraph).isEmpty() ? INVISIBLE : paragraph)
                    .toList();
            if (!paragraphs.isEmpty()) {
                articles.add(new RawArticle(
                        Article.of(json.path("id").asText(), paragraphs),
                        json.path("site").asText(),
                        json.path("topic").asText(),
                        json.path("title").asText().strip()));
            }
        });
        return articles;
    }

    /** Applies the topic labels to the articles. */
    private void setTopics(List<RawArticle> raw, Path file) throws IOException {
        List<String> known = TOPICS.stream().map(ArticleSubject::text).toList();
        SubjectTable table = SubjectTable.read(file, known);
        hashes.put(file.getFileName().toString(), table.hash());
        Set<String> ids = raw.stream().map(article -> article.article().id()).collect(Collectors.toSet());
        for (String id : table.subjects().keySet()) {
            if (!ids.contains(id)) {
                throw new InputException(file.toString(), 0, "article " + id, "the id of a raw article");
            }
        }
        raw.replaceAll(article -> {
            String topic = table.subjects().get(article.article().id());
            return topic == null ? article : article.on(TOPICS.get(known.indexOf(topic)));
        });
    }

    /** Joins text-free labels with their {@code sources}; {@code others} has the articles of earlier label files. */
    private List<Example> labels(Path file, Map<String, RawArticle> sources, Set<String> others) throws IOException {
        LabelTable table = LabelTable.read(file);
        hashes.put(file.getFileName().toString(), table.hash());
        Map<String, List<LabelTable.Row>> byArticle = table.rows().stream()
                .collect(Collectors.groupingBy(LabelTable.Row::article, LinkedHashMap::new, Collectors.toList()));
        List<Example> examples = new ArrayList<>();
        byArticle.forEach((id, rows) -> {
            RawArticle source = sources.get(id);
            if (source == null) {
                throw new InputException(file.toString(), 0, "article " + id, "the id of a raw article or a page");
            }
            if (others.contains(id)) {
                throw new InputException(file.toString(), 0, "article " + id, "an article of one label file only");
            }
            Article article = source.article();
            Map<Integer, Example> given = new HashMap<>();
            rows.forEach(row -> given.put(row.paragraph(), NewsExamples.example(file, row, article, source.site())));
            for (int p = 0; p < article.paragraphs().size(); p++) {
                examples.add(given.getOrDefault(p, new Example(article, p, "", "", Sure.NO, source.site(), 0)));
            }
        });
        return examples;
    }
}

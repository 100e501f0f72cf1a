package org.parasift.builder.data;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.builder.examples.LabelTable;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.builder.examples.NewsExamples.Source;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.Sure;
import org.parasift.train.internal.markup.JsonLines;
import org.parasift.train.internal.text.Clusters;

/**
 * The labelled articles of {@value #FILE}, as various scrapers saved them. The training rows never include a site of
 * the test set or a near-duplicate of one of its articles.
 *
 * @param english the English training rows
 * @param otherLanguages the training rows in other languages
 * @param test the rows of the blind test set
 * @param hashes the SHA-256 hash of every file read
 */
public record RecentArticles(
        List<Example> english, List<Example> otherLanguages, List<Example> test, SortedMap<String, String> hashes) {
    /** The file with the texts, in the data folder. */
    public static final String FILE = "text-news.jsonl.xz";

    /** The subfolder of the label folder that holds the labels. */
    private static final String FOLDER = "recent";

    /**
     * Joins the labels with their texts, or returns no rows if {@code labels} has no {@linkplain LabelFiles#topicFolder
     * folder}. Throws {@link InputException} if a label does not match a paragraph.
     */
    public static RecentArticles read(Path folder, LabelFiles labels) throws IOException {
        SortedMap<String, String> hashes = new TreeMap<>();
        if (labels.topicFolder().isEmpty()) {
            return new RecentArticles(List.of(), List.of(), List.of(), hashes);
        }
        Path texts = folder.resolve(FILE);
        Path in = labels.topicFolder().get().resolve(FOLDER);
        Map<String, JsonNode> sources = new HashMap<>();
        JsonLines.read(
                texts,
                List.of("id", "site", "text"),
                hashes,
                (json, line) -> sources.put(json.path("id").asText(), json));
        List<Example> test = rows(in.resolve("test.csv"), sources, hashes);
        return new RecentArticles(
                without(test, rows(in.resolve("english.csv"), sources, hashes)),
                without(test, rows(in.resolve("other-languages.csv"), sources, hashes)),
                test,
                hashes);
    }

    /** {@return the registered domains of the test set, which nothing may be trained on} */
    public Set<String> testSites() {
        return sites(test);
    }

    /** Returns the rows whose articles share neither a site nor an agency story with the test set. */
    List<Example> withoutTest(List<Example> rows) {
        return without(test, rows);
    }

    /** Reads all articles of the file, without labels, except those that resemble the test set. */
    public List<RawArticle> allButTest(Path folder) throws IOException {
        List<Example> firstLines = new ArrayList<>();
        JsonLines.read(folder.resolve(FILE), List.of("id", "site", "text"), new HashMap<>(), (json, line) -> {
            Article article = ParagraphSplitter.split(
                    json.path("id").asText(), json.path("text").asText());
            if (!article.paragraphs().isEmpty()) {
                firstLines.add(new Example(
                        article,
                        0,
                        "",
                        "",
                        Sure.NO,
                        NewsExamples.domain(json.path("site").asText()),
                        line));
            }
        });
        return without(test, firstLines).stream()
                .map(row -> new RawArticle(row.article(), row.site(), "", ""))
                .toList();
    }

    private static Set<String> sites(List<Example> rows) {
        return rows.stream().map(Example::site).collect(Collectors.toSet());
    }

    private static List<Example> rows(Path file, Map<String, JsonNode> sources, Map<String, String> hashes)
            throws IOException {
        LabelTable table = LabelTable.read(file);
        hashes.put(FOLDER + "/" + file.getFileName(), table.hash());
        return NewsExamples.join(
                file, table, id -> Optional.ofNullable(sources.get(id)).map(RecentArticles::source), FILE);
    }

    private static Source source(JsonNode record) {
        return new Source(
                record.path("text").asText(),
                NewsExamples.domain(record.path("site").asText()));
    }

    /** Removes the rows that share a site with the test set, or an agency story. */
    private static List<Example> without(List<Example> test, List<Example> rows) {
        List<Article> articles = Stream.concat(test.stream(), rows.stream())
                .map(Example::article)
                .distinct()
                .toList();
        Map<String, Integer> cluster = Clusters.byId(articles, Clusters.of(articles, false));
        Set<Integer> tested =
                test.stream().map(row -> cluster.get(row.article().id())).collect(Collectors.toSet());
        Set<String> sites = sites(test);
        return rows.stream()
                .filter(row -> !sites.contains(row.site()))
                .filter(row -> !tested.contains(cluster.get(row.article().id())))
                .toList();
    }
}

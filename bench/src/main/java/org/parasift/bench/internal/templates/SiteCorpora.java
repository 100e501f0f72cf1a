package org.parasift.bench.internal.templates;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.classify.internal.text.SiteNames;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.Hashes;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.LabelTable;
import org.parasift.train.corpus.Sure;
import org.parasift.train.markup.JsonLines;
import org.parasift.train.topic.TopicData;

/** Reads the labels of lines, together with more articles from the same sites. */
public final class SiteCorpora {
    /** The articles of the training sites, relative to the data folder. */
    public static final List<String> TRAINING = List.of(
            TopicData.POOL,
            "text-news.jsonl.xz",
            "languages/text-multi.jsonl.xz",
            TopicData.MULTILINGUAL_POOL,
            "articles-raw.jsonl.gz");

    /** The development articles in other languages, and their labels. */
    public static final List<String> OTHER_LANGUAGES =
            List.of("languages/sites-dev.jsonl.xz", "languages/sites-dev-labels.csv");

    /** The English development articles, and their labels. */
    public static final List<String> ENGLISH = List.of("english-sites.jsonl.xz", "english-sites-labels.csv");

    private static final int MAX_TRAINING_ARTICLES = 400;
    private static final int MAX_TEST_ARTICLES = 60;

    private final Path data;
    private final Path labels;
    private final SortedMap<String, String> hashes = new TreeMap<>();

    /**
     * A labelled line.
     *
     * @param paragraph the line's index in its article
     */
    record Label(SiteArticle article, int paragraph, boolean spam) {
        String line() {
            return article.article().text(paragraph);
        }
    }

    /** The labels of one site, and a random sample of its articles that includes the labelled ones, in file order. */
    record Site(String name, List<SiteArticle> articles, List<Label> labels) {}

    /** The articles of one site in one file. */
    private record Group(String file, String site) {}

    /** Reads from a data folder, and from the folder with the template labels. */
    public SiteCorpora(Path data, Path labels) {
        this.data = data;
        this.labels = labels;
    }

    /** Returns the SHA-256 of each file that has been read. */
    SortedMap<String, String> hashes() {
        return hashes;
    }

    /** Returns the training sites, with a label for one occurrence of each line that recurs on them. */
    List<Site> recurringLines() throws IOException {
        List<Path> files = Stream.of("words.csv", "names.csv", "prefix.csv")
                .map(labels::resolve)
                .toList();
        return read(TRAINING, files, MAX_TRAINING_ARTICLES);
    }

    List<Site> english() throws IOException {
        return read(ENGLISH.subList(0, 1), List.of(data.resolve(ENGLISH.get(1))), MAX_TEST_ARTICLES);
    }

    /** Returns English sites that the built-in model was not trained on. */
    List<Site> englishTest() throws IOException {
        return read(List.of(TopicData.POOL), List.of(labels.resolve("test.csv")), MAX_TEST_ARTICLES);
    }

    List<Site> otherLanguages() throws IOException {
        Path file = data.resolve(OTHER_LANGUAGES.get(1));
        return read(OTHER_LANGUAGES.subList(0, 1), List.of(file), MAX_TEST_ARTICLES);
    }

    /** Returns the sites of {@link #otherLanguages}, with the labels of other articles, on which nothing was tuned. */
    List<Site> otherLanguagesTest() throws IOException {
        Path file = labels.resolveSibling("languages").resolve("test.csv");
        return read(OTHER_LANGUAGES.subList(0, 1), List.of(file), MAX_TEST_ARTICLES);
    }

    private List<Site> read(List<String> texts, List<Path> labelFiles, int maxArticles) throws IOException {
        Map<Group, List<SiteArticle>> groups = new HashMap<>();
        Map<String, Group> groupOf = new HashMap<>();
        Map<String, SiteArticle> byId = new HashMap<>();
        for (String file : texts) {
            JsonLines.read(data.resolve(file), List.of("id", "site", "text"), hashes, (json, line) -> {
                String id = json.path("id").asText();
                SiteArticle article = new SiteArticle(
                        SiteNames.normalize(json.path("site").asText()),
                        json.path("title").asText(""),
                        ParagraphSplitter.split(id, json.path("text").asText()));
                Group group =
                        new Group(file + (json.path("may_train").asBoolean(true) ? "" : " (test)"), article.site());
                groups.computeIfAbsent(group, absent -> new ArrayList<>()).add(article);
                groupOf.putIfAbsent(id, group);
                byId.putIfAbsent(id, article);
            });
        }
        Map<String, Site> sites = new TreeMap<>();
        for (Path file : labelFiles) {
            LabelTable table = LabelTable.read(file);
            hashes.put(withFolder(file), table.hash());
            for (LabelTable.Row row : table.rows()) {
                SiteArticle article = byId.get(row.article());
                if (article == null
                        || row.paragraph() >= article.article().paragraphs().size()) {
                    String found = "paragraph " + row.paragraph() + " of " + row.article();
                    throw new InputException(file.toString(), row.line(), found, "a line in " + texts);
                }
                List<SiteArticle> all = groups.getOrDefault(groupOf.get(row.article()), List.of());
                Site site = sites.computeIfAbsent(
                        article.site(), name -> new Site(name, sample(all, maxArticles), new ArrayList<>()));
                if (row.sure() != Sure.NO) {
                    site.labels.add(
                            new Label(article, row.paragraph(), row.label().equals("spam")));
                }
            }
        }
        return List.copyOf(sites.values());
    }

    /** Names a label file; two folders have a {@code test.csv}. */
    private static String withFolder(Path file) {
        Path absolute = file.toAbsolutePath();
        return absolute.getName(absolute.getNameCount() - 2) + "/" + absolute.getFileName();
    }

    /** Samples by the hashes of the ids, the order in which articles were selected for labelling. */
    private static List<SiteArticle> sample(List<SiteArticle> articles, int size) {
        Map<String, String> order = new HashMap<>();
        articles.forEach(one ->
                order.put(one.article().id(), Hashes.sha256(one.article().id().getBytes(StandardCharsets.UTF_8))));
        Set<SiteArticle> sampled = articles.stream()
                .sorted(Comparator.comparing(
                        one -> order.getOrDefault(one.article().id(), "")))
                .limit(size)
                .collect(Collectors.toSet());
        return articles.stream().filter(sampled::contains).toList();
    }
}

package org.parasift.builder.measures;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.parasift.builder.examples.LabelTable;
import org.parasift.classify.internal.text.site.SiteNames;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.Sure;
import org.parasift.train.internal.markup.JsonLines;
import org.parasift.train.internal.text.Hashes;

/** The labels of one site, and a random sample of its articles that includes the labelled ones, in file order. */
public record LabelledSite(String name, List<SiteArticle> articles, List<Label> labels) {
    /**
     * A labelled line.
     *
     * @param paragraph the line's index in its article
     */
    public record Label(SiteArticle article, int paragraph, boolean spam) {
        public String line() {
            return article.article().text(paragraph);
        }
    }

    /** The articles of one site in one file. */
    private record Group(String file, String site) {}

    /**
     * Reads the sites that have labels, sorted by name.
     *
     * @param texts the JSONL files with the articles, relative to {@code data}
     * @param maxArticles the size of each site's sample
     * @param hashes receives the SHA-256 of each file
     * @throws InputException if a label has no line
     */
    public static List<LabelledSite> read(
            Path data, List<String> texts, List<Path> labelFiles, int maxArticles, Map<String, String> hashes)
            throws IOException {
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
        Map<String, LabelledSite> sites = new TreeMap<>();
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
                LabelledSite site = sites.computeIfAbsent(
                        article.site(), name -> new LabelledSite(name, sample(all, maxArticles), new ArrayList<>()));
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

package org.parasift.builder.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.builder.data.LabelFiles;
import org.parasift.builder.data.NewsData;
import org.parasift.builder.data.NewsDataReader;
import org.parasift.builder.data.RecentArticles;
import org.parasift.builder.examples.LabelTable;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.builder.examples.WrittenTexts;
import org.parasift.builder.generators.LabelledText;
import org.parasift.builder.network.NetworkTraining;
import org.parasift.builder.settings.BuiltInSettings;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.markup.JsonLines;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.internal.text.Clusters;

/**
 * The real labelled English lines that train the built-in model, for training a baseline. Synthetic texts and web pages
 * with labels derived from their ground truth are excluded.
 */
public record TrainingLines(List<Line> lines) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * A line with a certain label.
     *
     * @param heldOut whether its site is in the fold that selects the built-in model's thresholds
     * @param drawn whether its article was selected at random, so that it may be used to select a threshold
     */
    public record Line(String site, String text, boolean spam, boolean heldOut, boolean drawn) {}

    public TrainingLines {
        lines = List.copyOf(lines);
    }

    /**
     * Reads the lines of the articles that share no site with a test set and are not near-duplicates of its articles.
     *
     * @param testLabels paragraph labels for {@value RecentArticles#FILE}
     * @throws InputException if a file is invalid, or the training labels do not match the data folder
     */
    public static TrainingLines read(Path folder, LabelFiles labels, Path testLabels) throws IOException {
        NewsData data = NewsDataReader.read(folder, labels);
        Set<String> testIds = LabelTable.read(testLabels).rows().stream()
                .map(LabelTable.Row::article)
                .collect(Collectors.toSet());
        List<Article> testArticles = new ArrayList<>();
        Set<String> testSites = new HashSet<>();
        JsonLines.read(folder.resolve(RecentArticles.FILE), List.of("id", "text"), new HashMap<>(), (json, line) -> {
            String id = json.path("id").asText();
            if (testIds.contains(id)) {
                testArticles.add(ParagraphSplitter.split(id, json.path("text").asText()));
                testSites.add(NewsExamples.domain(json.path("site").asText()));
            }
        });
        return of(data, testArticles, testSites);
    }

    static TrainingLines of(NewsData data, List<Article> testArticles, Set<String> testSites) {
        List<Example> real = Stream.concat(data.labelled().stream(), data.pages().stream())
                .filter(row -> !WrittenTexts.isWritten(row) && !NewsExamples.isWebPage(row))
                .filter(row -> !testSites.contains(NewsExamples.domain(row.site())))
                .toList();
        Set<String> pageIds =
                data.pages().stream().map(row -> row.article().id()).collect(Collectors.toSet());
        Settings settings = BuiltInSettings.defaults();
        List<Line> lines = new ArrayList<>();
        for (List<Example> rows : withoutNearDuplicates(real, testArticles)) {
            String id = rows.getFirst().article().id();
            LabelledText text = LabelledText.of(rows, LanguageDetector.ENGLISH, row -> 1);
            boolean heldOut = !text.site().isEmpty() && NetworkTraining.foldOf(text.site(), settings) == 0;
            boolean drawn = !data.chosen().contains(id) && !pageIds.contains(id);
            for (SyntheticParagraph line : text.lines()) {
                if (line.sure()) {
                    lines.add(new Line(text.site(), line.text(), line.spam(), heldOut, drawn));
                }
            }
        }
        return new TrainingLines(lines);
    }

    /** Groups rows by article, and removes the articles that are in a cluster with a test article. */
    private static List<List<Example>> withoutNearDuplicates(List<Example> rows, List<Article> testArticles) {
        Map<String, List<Example>> byArticle = Example.byArticle(rows);
        List<Article> articles = new ArrayList<>(testArticles);
        byArticle.values().forEach(own -> articles.add(own.getFirst().article()));
        Map<String, Integer> cluster = Clusters.byId(articles, Clusters.of(articles, false));
        Set<Integer> tested =
                testArticles.stream().map(article -> cluster.get(article.id())).collect(Collectors.toSet());
        return byArticle.values().stream()
                .filter(own ->
                        !tested.contains(cluster.get(own.getFirst().article().id())))
                .toList();
    }

    /** Writes one JSON object per line, with the fields of {@link Line}. */
    public void write(Path file) throws IOException {
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            for (Line line : lines) {
                out.append(JSON.writeValueAsString(line)).append('\n');
            }
        }
    }
}

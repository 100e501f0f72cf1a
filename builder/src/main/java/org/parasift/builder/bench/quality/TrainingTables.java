package org.parasift.builder.bench.quality;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.parasift.bench.report.Table;
import org.parasift.builder.data.LabelFiles;
import org.parasift.builder.data.LanguageText;
import org.parasift.builder.data.NewsData;
import org.parasift.builder.data.NewsDataReader;
import org.parasift.builder.data.OtherLanguageData;
import org.parasift.builder.data.RecentArticles;
import org.parasift.builder.examples.LabelTable;
import org.parasift.builder.measures.CleanedLine;
import org.parasift.builder.measures.RemovalCounts;
import org.parasift.builder.settings.BuiltInSettings;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.eval.Predictions;

/** Scores the built-in model on its own training data, or if {@code quick} on the first text of each set. */
record TrainingTables(Path folder, LabelFiles labels, ParagraphClassifier classifier, boolean quick, long seed) {
    private static final String CAVEAT =
            " The figures show how well it fits its training data, not its accuracy on new text.";
    private static final int MARGIN = 10;

    /** Languages with fewer pages are reported together. */
    private static final int MIN_PAGES = 8;

    /** Scores the English articles by label file, and adds the files that it reads to {@code hashes}. */
    Table labelFiles(Map<String, String> hashes) throws IOException {
        NewsData data = NewsDataReader.read(folder, labels);
        hashes.putAll(data.hashes());
        Map<String, List<Example>> articles = data.labelled().stream()
                .filter(Example::isCounted)
                .collect(Collectors.groupingBy(row -> row.article().id()));
        Map<String, List<Prediction>> sets = new LinkedHashMap<>();
        fileByArticle().forEach((id, file) -> {
            List<Example> rows = articles.get(id);
            if (rows != null && !(quick && sets.containsKey(file))) {
                sets.computeIfAbsent(file, key -> new ArrayList<>())
                        .addAll(Predictions.decisions(classifier, NewsData.LABELS, rows));
            }
        });
        String text = "The network was trained on the articles of the default label files." + CAVEAT
                + " Except for articles-dev, articles-other and drawn, they were selected for being difficult.";
        return DetailTables.metrics("Training label files", text, sets, seed);
    }

    /** Maps each article ID to the name of the first file that labels it. */
    private Map<String, String> fileByArticle() throws IOException {
        Map<String, String> files = new LinkedHashMap<>();
        for (String name : List.of("articles-dev", "articles-other")) {
            CorpusReader.readCsv(folder.resolve(name + ".csv"), CsvColumns.USUAL)
                    .articles()
                    .forEach(article -> files.putIfAbsent(article.id(), name));
        }
        for (Path file : labels.paragraphs()) {
            String name = String.valueOf(file.getFileName()).replaceFirst("\\.csv$", "");
            LabelTable.read(file).rows().forEach(row -> files.putIfAbsent(row.article(), name));
        }
        return files;
    }

    /** Scores the texts in other languages by kind and by language, and adds their files to {@code hashes}. */
    List<Table> otherLanguages(Map<String, String> hashes) throws IOException {
        RecentArticles recent = RecentArticles.read(folder, labels);
        OtherLanguageData data = OtherLanguageData.read(
                folder, labels.topicFolder(), recent.otherLanguages(), recent.testSites(), BuiltInSettings.defaults());
        data.manifest().forEach((key, hash) -> hashes.put(key.substring(OtherLanguageData.HASH.length()), hash));
        if (data.texts().isEmpty()) {
            return List.of();
        }
        Map<String, Long> pages = data.texts().stream()
                .filter(LanguageText::isPage)
                .collect(Collectors.groupingBy(LanguageText::language, Collectors.counting()));
        Map<String, List<List<Prediction>>> byKind = new LinkedHashMap<>();
        Map<String, List<List<Prediction>>> byLanguage = new TreeMap<>();
        for (LanguageText text : data.texts()) {
            if (text.isPage()) {
                add(byKind, "whole pages as text or Markdown", text);
                add(byKind, "story with " + MARGIN + " lines on each side", text.around(MARGIN));
                add(byKind, "headline to end of story", text.around(0));
                boolean few = pages.getOrDefault(text.language(), 0L) < MIN_PAGES;
                add(byLanguage, few ? "others" : text.language(), text);
            } else {
                add(
                        byKind,
                        text.isScraped() ? "scraped articles, model-labelled" : "paragraphs and headings of pages",
                        text);
            }
        }
        String method = "The network was trained on these texts." + CAVEAT
                + " Page labels come from main-text ground truth; doubtful lines inside the story are skipped.";
        return List.of(
                table("Other languages", method, "Text", byKind),
                table("Whole pages by language", method, "Language", byLanguage));
    }

    private void add(Map<String, List<List<Prediction>>> sets, String name, LanguageText text) {
        if (!(quick && sets.containsKey(name))) {
            sets.computeIfAbsent(name, key -> new ArrayList<>())
                    .add(CleanedLine.removals(ArticleCleaner.of(classifier), text.rows()));
        }
    }

    private Table table(String title, String text, String column, Map<String, List<List<Prediction>>> sets) {
        List<List<Object>> rows = new ArrayList<>();
        sets.forEach((name, texts) -> {
            List<Prediction> all = texts.stream().flatMap(List::stream).toList();
            SpamScores scores = SpamScores.of(all, seed);
            RemovalCounts counts = RemovalCounts.of(all);
            double kept = counts.story() == 0 ? 0 : counts.storyCharsKept();
            rows.add(List.of(name, texts.size(), scores.rows(), scores.spam(), scores.f1(), scores.kept(), kept));
        });
        return new Table(
                title, text, column + " | Texts | Lines | Spam | F1 | Story lines kept | Story characters kept", rows);
    }
}

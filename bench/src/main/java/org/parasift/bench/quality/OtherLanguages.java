package org.parasift.bench.quality;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.parasift.bench.report.Table;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.eval.CrossValidator;
import org.parasift.train.eval.Prediction;
import org.parasift.train.news.NewsData;
import org.parasift.train.news.OtherLanguageTraining;
import org.parasift.train.news.OtherLanguageTraining.Text;

/** Cross-validates the model for other languages by language, so that no text is scored by a model that knows its own. */
final class OtherLanguages {
    private static final int FOLDS = 3;
    private static final int MARGIN = 10;

    /** Languages with fewer pages are reported together. */
    private static final int MIN_PAGES = 8;

    private static final String METHOD = "Each language is scored by a model trained without it, in " + FOLDS
            + " folds. The settings were chosen on these folds, and the list of boilerplate phrases covers most of the"
            + " languages. Page labels come from main-text ground truth; doubtful lines inside the story are skipped.";

    private OtherLanguages() {}

    /** Returns the results by kind of text and, for whole pages, by language; none without texts in other languages. */
    static List<Table> tables(OtherLanguageTraining training, Model english, long seed) {
        Map<String, Long> pages = training.texts().stream()
                .collect(Collectors.groupingBy(
                        Text::language, TreeMap::new, Collectors.summingLong(text -> text.isPage() ? 1 : 0)));
        if (pages.isEmpty()) {
            return List.of();
        }
        Map<String, Integer> foldOf = new HashMap<>();
        pages.keySet().stream()
                .sorted(Comparator.comparing(language -> -pages.getOrDefault(language, 0L)))
                .forEach(language -> foldOf.put(language, foldOf.size() % FOLDS));
        List<ArticleCleaner> cleaners = CrossValidator.DEFAULT.map(
                FOLDS, fold -> ArticleCleaner.of(ParagraphClassifier.of(english.withOtherLanguages(
                                training.fit(language -> foldOf.getOrDefault(language, 0) != fold))))
                        .anySubject());
        Map<String, List<List<Prediction>>> byKind = new LinkedHashMap<>();
        Map<String, List<List<Prediction>>> byLanguage = new TreeMap<>();
        for (Text text : training.texts()) {
            ArticleCleaner cleaner = cleaners.get(foldOf.getOrDefault(text.language(), 0));
            if (text.isPage()) {
                add(byKind, "whole pages as text or Markdown", cleaner, text);
                add(byKind, "story with " + MARGIN + " lines on each side", cleaner, text.around(MARGIN));
                add(byKind, "headline to end of story", cleaner, text.around(0));
                boolean few = pages.getOrDefault(text.language(), 0L) < MIN_PAGES;
                add(byLanguage, few ? "others" : text.language(), cleaner, text);
            } else {
                String kind =
                        text.isScraped() ? "scraped articles, model-labelled" : "paragraphs and headings of pages";
                add(byKind, kind, cleaner, text);
            }
        }
        return List.of(
                table("Other languages", METHOD, "Text", byKind, seed),
                table("Whole pages by language", "The same models.", "Language", byLanguage, seed));
    }

    private static void add(Map<String, List<List<Prediction>>> sets, String name, ArticleCleaner cleaner, Text text) {
        sets.computeIfAbsent(name, key -> new ArrayList<>()).add(BlindTest.removals(cleaner, text.rows()));
    }

    private static Table table(
            String title, String text, String column, Map<String, List<List<Prediction>>> sets, long seed) {
        List<List<Object>> rows = new ArrayList<>();
        sets.forEach((name, texts) -> {
            List<Prediction> all = texts.stream().flatMap(List::stream).toList();
            SpamScores scores = SpamScores.of(all, seed);
            double[] characters = new double[2];
            all.stream()
                    .filter(row -> !NewsData.isSpam(row.example()))
                    .forEach(row -> characters[row.isWrong() ? 1 : 0] +=
                            row.example().text().length());
            double kept = characters[0] / Math.max(1, characters[0] + characters[1]);
            rows.add(List.of(name, texts.size(), scores.rows(), scores.spam(), scores.f1(), scores.kept(), kept));
        });
        return new Table(
                title, text, column + " | Texts | Lines | Spam | F1 | Story lines kept | Story characters kept", rows);
    }
}

package org.parasift.train.news;

import static org.parasift.train.news.internal.examples.SyntheticParagraph.own;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.builtin.SyntheticDamage;
import org.parasift.train.news.internal.examples.SyntheticParagraph;

/**
 * The named sets of rows on which the metrics of the built-in tree model were reported. None was selected for its content.
 *
 * @deprecated Use {@link Evaluation} on articles that the model was not trained on.
 */
@Deprecated(since = "0.6.0")
public record HeldOutSets(Map<String, List<Example>> sets) {
    private static final int UNUSUAL = 400;

    /**
     * Reads the sets: older articles with the revised labels of {@code data}, recent articles
     * (including those whose licence forbids training), and whole pages by format.
     */
    public static HeldOutSets read(Path folder, NewsData data) throws IOException {
        Map<String, List<Example>> labelled = Example.byArticle(data.labelled());
        Map<String, List<Example>> sets = new LinkedHashMap<>();
        for (String file : List.of("articles-dev.csv", "articles-other.csv")) {
            for (String id : articles(folder.resolve(file), "site").keySet()) {
                add(sets, "older articles", labelled.getOrDefault(id, List.of()));
            }
        }
        articles(folder.resolve("fresh-articles.csv"), "site")
                .values()
                .forEach(rows -> add(sets, "recent articles", rows));
        // These are the only random articles whose text is not in a CSV file or the raw collection.
        Set<String> listed = new HashSet<>();
        data.raw().forEach(raw -> listed.add(raw.article().id()));
        sets.values()
                .forEach(rows -> rows.forEach(row -> listed.add(row.article().id())));
        labelled.forEach((id, rows) -> {
            if (!listed.contains(id) && !data.chosen().contains(id)) {
                add(sets, "scraped articles", rows);
            }
        });
        Path pages = folder.resolve("fresh-pages.csv");
        Map<String, List<Example>> bySite = articles(pages, "site");
        articles(pages, "form")
                .forEach((id, rows) -> add(sets, "pages as " + rows.get(0).site(), bySite.getOrDefault(id, List.of())));
        return new HeldOutSets(sets);
    }

    /**
     * Generates the certain rows of unusual articles from a fold, for measuring the rules that are meant for them. They
     * have scraping defects, no line breaks, or a quotation from the {@code foreign} paragraphs.
     */
    public static List<Example> unusual(NewsFolds folds, int fold, List<String> foreign, long seed) {
        NewsData all = folds.data();
        NewsData held = all.with(folds.labelled(fold), folds.pages(fold), all.raw(), all.headlines());
        List<Example> rows = new ArrayList<>(
                SyntheticDamage.make(held.sourceTexts(), UNUSUAL, Settings.defaults(), -1 - seed - fold));
        SplittableRandom random = new SplittableRandom(seed + fold);
        Example.byArticle(folds.labelled(fold)).values().stream()
                .limit(UNUSUAL / 4)
                .forEach(article -> {
                    String id = article.get(0).article().id();
                    List<SyntheticParagraph> parts = new ArrayList<>();
                    article.forEach(row -> parts.add(new SyntheticParagraph(row.text(), false, "", false)));
                    String line = article.stream().map(Example::text).collect(Collectors.joining(" "));
                    rows.addAll(SyntheticParagraph.rows("line:" + id, List.of(own(line)), ""));
                    if (!foreign.isEmpty()) {
                        parts.add(parts.size() / 2, own(foreign.get(random.nextInt(foreign.size()))));
                        rows.addAll(SyntheticParagraph.rows("quote:" + id, parts, ""));
                    }
                });
        return rows.stream().filter(Example::counts).toList();
    }

    private static void add(Map<String, List<Example>> sets, String name, List<Example> rows) {
        sets.computeIfAbsent(name, key -> new ArrayList<>()).addAll(rows);
    }

    /** Reads a file's articles, with the value of a column in place of their site. */
    private static Map<String, List<Example>> articles(Path file, String column) throws IOException {
        CsvColumns columns = new CsvColumns("article", "paragraph", "label", "text", "kind", "sure", column);
        return Example.byArticle(CorpusReader.readCsv(file, columns).examples());
    }

    /**
     * Predicts every set's certain rows with the uncalibrated fold models trained without their sites, then applies
     * {@code decisions}. A prediction is labelled spam if the paragraph is dropped.
     */
    public Map<String, List<Prediction>> predict(CrossValidation bySite, NewsDecisions decisions) {
        List<ParagraphClassifier> classifiers = bySite.models().stream()
                .map(decisions::applyTo)
                .map(ParagraphClassifier::of)
                .toList();
        Map<String, List<Prediction>> predictions = new LinkedHashMap<>();
        sets.forEach((name, rows) -> predictions.put(
                name,
                IntStream.range(0, bySite.folds().folds())
                        .mapToObj(fold -> Evaluation.decisions(
                                classifiers.get(fold),
                                NewsData.LABELS,
                                rows.stream()
                                        .filter(row ->
                                                row.counts() && bySite.folds().foldOfSite(row.site()) == fold)
                                        .toList()))
                        .flatMap(List::stream)
                        .toList()));
        return predictions;
    }
}

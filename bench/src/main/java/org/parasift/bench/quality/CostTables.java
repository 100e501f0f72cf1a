package org.parasift.bench.quality;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.parasift.bench.quality.Ablation.Row;
import org.parasift.bench.quality.VariantScorer.Accuracy;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.FixedRule;
import org.parasift.classify.MarkupModel;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.io.ArticleIO;
import org.parasift.train.markup.LabelledPage;
import org.parasift.train.news.NewsData;

/** Times the variants of a {@link CostBenefitRun} and lays out its tables. */
final class CostTables {
    private static final int ARTICLES = 300;
    private static final int PAGES = 60;
    private static final int ROUNDS = 12;

    private final List<Row> rows;
    private final List<String> articles;
    private final List<String> pages;
    private final int rounds;
    private final double[] seconds;

    /** The first row is the reference, and the second is the built-in model. */
    CostTables(List<Row> rows, NewsData data, Path pageFile, boolean quick) throws IOException {
        this.rows = rows;
        this.articles = sample(data.raw(), ARTICLES).stream()
                .map(raw -> raw.article().text())
                .toList();
        this.pages = sample(
                LabelledPage.readLines(
                        pageFile, List.of("html"), json -> json.path("html").asText()),
                PAGES);
        this.rounds = quick ? 1 : ROUNDS;
        this.seconds =
                timeArticles(rows.stream().map(row -> cleaner(complete(row))).toList());
    }

    private static <T> List<T> sample(List<T> all, int size) {
        int count = Math.min(size, all.size());
        return IntStream.range(0, count)
                .mapToObj(i -> all.get(i * all.size() / count))
                .toList();
    }

    /** Returns a variant's model with the other parts of the built-in model, as a user would run it. */
    private static Model complete(Row row) {
        Model builtIn = ParagraphClassifier.builtIn().model();
        return row.model()
                .withDropThreshold(row.accuracy().threshold())
                .withSegmentModel(builtIn.segmentModel().orElseThrow())
                .withTopicModel(builtIn.topicModel().orElseThrow());
    }

    private static ArticleCleaner cleaner(Model model) {
        return ArticleCleaner.of(ParagraphClassifier.of(model));
    }

    private double[] timeArticles(List<ArticleCleaner> cleaners) {
        List<Consumer<String>> tasks = new ArrayList<>();
        cleaners.forEach(cleaner -> tasks.add(text -> cleaner.clean(text).text()));
        return CleaningTimes.seconds(tasks, articles, rounds);
    }

    /** Compares the built-in settings with the reference. */
    String finding() {
        return String.format(
                Locale.ROOT,
                "Average precision is %.3f with the built-in settings, and %.3f with every optional part.",
                rows.get(1).accuracy().articles().averagePrecision(),
                rows.get(0).accuracy().articles().averagePrecision());
    }

    List<Table> all() {
        Map<String, List<List<Object>>> byKind = new LinkedHashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            byKind.computeIfAbsent(rows.get(i).kind(), kind -> new ArrayList<>())
                    .add(cells(i));
        }
        String head = "Variant | Time | Average precision | Spam removed | Pages: spam F1 | Unrelated prose removed"
                + " | Repeated titles removed | Synthetic: spam removed | Synthetic: story kept";
        List<Table> tables = new ArrayList<>();
        byKind.forEach((kind, cells) -> tables.add(new Table(kind, tables.isEmpty() ? method() : "", head, cells)));
        tables.set(0, tables.get(0).withChart("Time (% of the reference), lower is better", "Time", "Variant"));
        tables.add(otherModels());
        tables.add(pageRules());
        return tables;
    }

    private String method() {
        return String.format(
                Locale.ROOT,
                "The reference has every optional part, and each later table changes one thing in it. Other seeds show"
                        + " how much the figures vary by chance. Time is that of cleaning %d articles on one thread,"
                        + " relative to the reference. Each model is trained on half of the sites and scored on the"
                        + " others, at the threshold that keeps %.1f%% of their story paragraphs. The synthetic"
                        + " articles have scraping defects, comments and unusual story text.",
                articles.size(),
                100 * VariantScorer.ON_TOPIC_RECALL);
    }

    private List<Object> cells(int row) {
        Accuracy accuracy = rows.get(row).accuracy();
        return List.of(
                rows.get(row).name(),
                relative(seconds, row),
                TableValue.formatted("%.4f", accuracy.articles().averagePrecision()),
                percent(accuracy.articles().label(NewsData.SPAM).recall()),
                TableValue.formatted(
                        "%.3f", accuracy.pages().label(NewsData.SPAM).f1()),
                percent(accuracy.unrelated()),
                percent(accuracy.repeated()),
                percent(accuracy.unusual().label(NewsData.SPAM).recall()),
                TableValue.formatted("%.2f%%", 100 * accuracy.unusual().kept()));
    }

    private static TableValue relative(double[] times, int row) {
        long percent = Math.round(100 * times[row] / times[0]);
        return new TableValue(percent + "%", (double) percent, true, false);
    }

    private static TableValue percent(double fraction) {
        return TableValue.formatted("%.1f%%", 100 * fraction);
    }

    private Table otherModels() {
        ArticleCleaner builtIn = ArticleCleaner.builtIn();
        Map<String, ArticleCleaner> cleaners = new LinkedHashMap<>();
        cleaners.put("built-in model", builtIn);
        cleaners.put("--any-topic", builtIn.anyTopic());
        cleaners.put("--whole-lines", builtIn.wholeLines());
        cleaners.put("both", builtIn.anyTopic().wholeLines());
        return timeTable(
                "Without the topic model or the segmenter",
                "These options switch off a part of the built-in model. The topic and segments reports show what each"
                        + " part achieves.",
                List.copyOf(cleaners.keySet()),
                timeArticles(List.copyOf(cleaners.values())));
    }

    private Table pageRules() {
        Map<String, Consumer<String>> cleaners = new LinkedHashMap<>();
        cleaners.put("all rules", pageCleaner(MarkupModel.builtIn()));
        for (FixedRule rule : FixedRule.values()) {
            if (rule.isForMarkup()) {
                cleaners.put(
                        RuleAblation.name(rule),
                        pageCleaner(MarkupModel.builtIn().without(rule)));
            }
        }
        return timeTable(
                "Without a rule for web pages",
                "The time for " + pages.size() + " pages, including parsing. The HTML extraction report shows what each"
                        + " rule changes.",
                List.copyOf(cleaners.keySet()),
                CleaningTimes.seconds(List.copyOf(cleaners.values()), pages, rounds));
    }

    private static Consumer<String> pageCleaner(MarkupModel model) {
        ArticleCleaner cleaner = ArticleCleaner.builtIn().with(classifier -> classifier.withMarkup(() -> model));
        return html -> cleaner.clean(ArticleIO.fromHtml(html)).text();
    }

    private static Table timeTable(String title, String text, List<String> names, double[] times) {
        List<List<Object>> cells = IntStream.range(0, names.size())
                .mapToObj(row -> List.<Object>of(names.get(row), relative(times, row)))
                .toList();
        return new Table(title, text, "Variant | Time", cells);
    }
}

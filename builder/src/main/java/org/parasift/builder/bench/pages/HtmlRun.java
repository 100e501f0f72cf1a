package org.parasift.builder.bench.pages;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue.Estimate;
import org.parasift.builder.measures.PageFolds;
import org.parasift.builder.measures.PageScore;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.parts.markup.MarkupModel;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.io.internal.json.JsonWriter;
import org.parasift.io.internal.markup.MarkupChoice;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.train.internal.markup.LabelledPage;
import org.parasift.train.internal.markup.MarkupTraining;
import org.parasift.train.internal.text.Hashes;

/** Cross-validates the markup model by site and scores it next to the stored output of other extractors. */
public final class HtmlRun {
    /** The scored pages, further training pages, and the output of trafilatura and Readability. */
    public static final List<String> FILES =
            List.of("html-dev.jsonl.xz", "html-extra.jsonl.xz", "dev-trafilatura.jsonl.xz", "dev-readability.jsonl.xz");

    /** Further training pages, which are used if they exist. */
    private static final String MORE = "html-more.jsonl.xz";

    private static final int FOLDS = PageFolds.COUNT;
    private static final int QUICK_PAGES = 40;
    private static final String UNKNOWN_SOURCE = "unknown";
    private static final String COLUMNS = "System | Pages | F1 | Precision | Recall | Strict F1 | Pages that lose half";
    private static final String TRAINING_SCORES =
            " The rows for `--text-only` are training scores: the network was trained on these pages."
                    + " It also helps the markup model on pages with little markup.";
    private static final String OURS = "Parasift";
    private static final String TRAFILATURA = "trafilatura 2.2.0";

    private final SortedMap<String, String> hashes = new TreeMap<>();
    private final List<LabelledPage> pages;
    /** The collection that each page comes from, by page id. */
    private final Map<String, String> sources = new HashMap<>();
    /** The extracted text of each system, by page id. */
    private final Map<String, Map<String, String>> texts = new LinkedHashMap<>();

    private final Map<String, List<PageScore>> results = new LinkedHashMap<>();

    private final List<List<Object>> rules = new ArrayList<>();

    /** Trains one model per fold and cleans the pages of the sites that it has not seen. */
    public HtmlRun(Path data, boolean quick, Consumer<String> progress) throws IOException {
        for (String file : FILES) {
            hashes.put(file, Hashes.sha256(Files.readAllBytes(data.resolve(file))));
        }
        pages = LabelledPage.read(data.resolve(FILES.getFirst())).stream()
                .limit(quick ? QUICK_PAGES : Long.MAX_VALUE)
                .toList();
        LabelledPage.readLines(
                        data.resolve(FILES.getFirst()),
                        List.of(),
                        json -> Map.entry(
                                json.path("id").asText(), json.path("origin").asText(UNKNOWN_SOURCE)))
                .forEach(source -> sources.put(source.getKey(), source.getValue()));
        List<LabelledPage> more = new ArrayList<>();
        for (String file : List.of(FILES.get(1), MORE)) {
            if (!quick && Files.exists(data.resolve(file))) {
                hashes.put(file, Hashes.sha256(Files.readAllBytes(data.resolve(file))));
                more.addAll(LabelledPage.read(data.resolve(file)));
            }
        }
        MarkupTraining training =
                new MarkupTraining(Stream.concat(pages.stream(), more.stream()).toList(), 1);
        progress.accept("training " + FOLDS + " models");
        List<MarkupModel> models = IntStream.range(0, FOLDS)
                .parallel()
                .mapToObj(fold -> training.fit(page -> page.fold(FOLDS) != fold, Map.of()))
                .toList();
        ArticleCleaner anyTopic = ArticleCleaner.builtIn().anyTopic();
        List<ArticleCleaner> byFold = models.stream().map(HtmlRun::cleanerWith).toList();
        for (LabelledPage page : pages) {
            ArticleCleaner heldOut = byFold.get(page.fold(FOLDS));
            add(OURS, page.id(), heldOut.clean(page.page()).text());
            add(
                    OURS + " --body-only",
                    page.id(),
                    heldOut.bodyOnly().clean(page.page()).text());
            add(
                    OURS + " --text-only",
                    page.id(),
                    anyTopic.textOnly().clean(page.page()).text());
        }
        measureRules(models);
        addStored(TRAFILATURA, data.resolve(FILES.get(2)));
        addStored("Readability 0.6.0", data.resolve(FILES.get(3)));
        texts.forEach((system, own) -> results.put(
                system,
                pages.parallelStream()
                        .map(page -> PageScore.of(page, own.getOrDefault(page.id(), "")))
                        .toList()));
    }

    private static ArticleCleaner cleanerWith(MarkupModel model) {
        return ArticleCleaner.of(MarkupChoice.of(model).applyTo(ParagraphClassifier.builtIn()))
                .anyTopic();
    }

    /** Cleans the pages without each hand-set rule, and records what changes. */
    private void measureRules(List<MarkupModel> models) {
        Map<String, String> withAll = texts.getOrDefault(OURS, Map.of());
        for (FixedRule rule : FixedRule.values()) {
            if (rule.isForMarkup()) {
                List<ArticleCleaner> without = models.stream()
                        .map(model -> cleanerWith(model.without(rule)))
                        .toList();
                double[] change = new double[4];
                for (LabelledPage page : pages) {
                    String with = withAll.getOrDefault(page.id(), "");
                    String text =
                            without.get(page.fold(FOLDS)).clean(page.page()).text();
                    if (!text.equals(with)) {
                        change[0]++;
                        change[1] += text.length() - with.length();
                        change[2] += page.score(text, true).f1()
                                - page.score(with, true).f1();
                        change[3] += page.score(text, true).recall()
                                - page.score(with, true).recall();
                    }
                }
                String name = rule.name().toLowerCase(Locale.ROOT).replace('_', ' ');
                rules.add(List.of(name, (int) change[0], (int) change[1], points(change[2]), points(change[3])));
            }
        }
    }

    private String points(double sum) {
        return String.format(Locale.ROOT, "%+.3f", 100 * sum / pages.size());
    }

    private void addStored(String system, Path file) throws IOException {
        LabelledPage.readLines(file, List.of(), json -> json)
                .forEach(json ->
                        add(system, json.path("id").asText(), json.path("text").asText("")));
    }

    private void add(String system, String id, String text) {
        texts.computeIfAbsent(system, key -> new HashMap<>()).put(id, text);
    }

    /** Writes Parasift's held-out output as JSONL with the fields {@code id} and {@code text}. */
    public void writeTexts(Path file) throws IOException {
        Map<String, String> own = texts.getOrDefault(OURS, Map.of());
        AtomicFile.write(file, out -> {
            for (LabelledPage page : pages) {
                JsonWriter line = new JsonWriter().put("id", page.id()).put("text", own.getOrDefault(page.id(), ""));
                out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            }
        });
    }

    /** Returns the tables and the main finding. */
    public ScoreReport report() {
        Table all = byLanguage(
                "All sites",
                "Mean word 4-gram scores per page, in " + FOLDS
                        + "-fold cross-validation by site. F1, precision and recall"
                        + " forgive headlines, standfirsts and captions that the ground truth omits; strict F1 does not."
                        + " Intervals are 95%, clustered by site. Features and settings were developed on all folds but"
                        + " the first.",
                page -> true);
        Predicate<LabelledPage> firstFold = PageFolds::isHeldOut;
        Table untouched = byLanguage(
                "First fold",
                "These sites were not used to develop the model's features or settings. The rules for hidden paragraphs, repeats and comments were written after inspecting their errors.",
                firstFold);
        Table allBySource = bySource(
                "All sites by source",
                "The same pages, by the collection that supplied them and their ground truth. Collections differ in their"
                        + " conventions and in how often the ground truth is faulty. No page is left out.",
                page -> true);
        Table untouchedBySource =
                bySource("First fold by source", "The pages of the first fold, by collection.", firstFold);
        Table withoutRules = new Table(
                "Hand-set rules",
                "The change on all sites when one rule is switched off. The ground truth omits most headlines, standfirsts, captions and tables, so F1 does not reward the rules that keep them.",
                "Rule switched off | Pages changed | Characters kept | F1, in points | Recall, in points",
                rules);
        List<Table> tables = List.of(
                all.withChart("Word 4-gram F1, higher is better", "F1", "System", "Language"),
                allBySource,
                untouched,
                untouchedBySource,
                withoutRules);
        long sites = pages.stream().map(LabelledPage::site).distinct().count();
        String input = pages.size() + " pages from " + sites + " sites";
        return new ScoreReport("html", "Article extraction from HTML", tables, hashes, input)
                .withFinding(
                        "Parasift's F1 is %.3f on the sites not used for development, and %.3f on all sites.",
                        f1(results(OURS, firstFold)).value(),
                        f1(results(OURS, page -> true)).value());
    }

    private List<PageScore> results(String system, Predicate<LabelledPage> selected) {
        return results.getOrDefault(system, List.of()).stream()
                .filter(result -> selected.test(result.page()))
                .toList();
    }

    private Table byLanguage(String title, String text, Predicate<LabelledPage> selected) {
        Predicate<LabelledPage> english = page -> page.language().equals("en");
        List<List<Object>> rows = new ArrayList<>(rows("All", selected));
        rows.addAll(rows("English", selected.and(english)));
        rows.addAll(rows("Other", selected.and(english.negate())));
        return new Table(title, text + TRAINING_SCORES, "Language | " + COLUMNS, rows);
    }

    private Table bySource(String title, String text, Predicate<LabelledPage> selected) {
        List<List<Object>> rows = new ArrayList<>();
        for (String source : new TreeSet<>(sources.values())) {
            rows.addAll(rows(source, selected.and(page -> source.equals(sources.get(page.id())))));
        }
        return new Table(title, text + TRAINING_SCORES, "Source | " + COLUMNS, rows);
    }

    /** Returns one row per system for a group of pages, or none if the group is empty. */
    private List<List<Object>> rows(String group, Predicate<LabelledPage> selected) {
        List<List<Object>> rows = new ArrayList<>();
        for (String system : results.keySet()) {
            List<PageScore> own = results(system, selected);
            if (!own.isEmpty()) {
                rows.add(List.of(
                        group,
                        system,
                        own.size(),
                        f1(own),
                        mean(own, result -> result.forgiving().precision()),
                        mean(own, result -> result.forgiving().recall()),
                        mean(own, result -> result.strict().f1()),
                        (int) own.stream().filter(PageScore::losesHalf).count()));
            }
        }
        return rows;
    }

    private static Estimate f1(List<PageScore> own) {
        double mean = mean(own, result -> result.forgiving().f1());
        Map<String, Double> residuals = new TreeMap<>();
        own.forEach(result ->
                residuals.merge(result.page().site(), result.forgiving().f1() - mean, Double::sum));
        double margin = 1.96
                * Math.sqrt(residuals.values().stream().mapToDouble(r -> r * r).sum())
                / own.size();
        return new Estimate(mean, Math.max(0, mean - margin), Math.min(1, mean + margin));
    }

    private static double mean(List<PageScore> own, ToDoubleFunction<PageScore> metric) {
        return own.stream().mapToDouble(metric).average().orElse(0);
    }
}

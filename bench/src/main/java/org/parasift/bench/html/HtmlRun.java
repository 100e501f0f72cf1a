package org.parasift.bench.html;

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
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue.Estimate;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.MarkupModel;
import org.parasift.train.corpus.Hashes;
import org.parasift.train.io.AtomicFile;
import org.parasift.train.io.JsonWriter;
import org.parasift.train.markup.LabelledPage;
import org.parasift.train.markup.MarkupTraining;
import org.parasift.train.markup.WordGrams.Score;

/** Cross-validates the markup model by site and scores it next to the stored output of other extractors. */
public final class HtmlRun {
    /** The scored pages, further training pages, and the output of trafilatura and Readability. */
    public static final List<String> FILES =
            List.of("html-dev.jsonl.xz", "html-extra.jsonl.xz", "dev-trafilatura.jsonl.xz", "dev-readability.jsonl.xz");

    private static final int FOLDS = 4;
    private static final int QUICK_PAGES = 40;
    private static final String OURS = "Parasift";

    private final SortedMap<String, String> hashes = new TreeMap<>();
    private final List<LabelledPage> pages;
    /** The extracted text of each system, by page id. */
    private final Map<String, Map<String, String>> texts = new LinkedHashMap<>();

    private final Map<String, List<Result>> results = new LinkedHashMap<>();

    private record Result(LabelledPage page, Score strict, Score forgiving) {}

    /** Trains one model per fold and cleans the pages of the sites that it has not seen. */
    public HtmlRun(Path data, boolean quick, Consumer<String> progress) throws IOException {
        for (String file : FILES) {
            hashes.put(file, Hashes.sha256(Files.readAllBytes(data.resolve(file))));
        }
        pages = LabelledPage.read(data.resolve(FILES.get(0))).stream()
                .limit(quick ? QUICK_PAGES : Long.MAX_VALUE)
                .toList();
        List<LabelledPage> more = quick ? List.of() : LabelledPage.read(data.resolve(FILES.get(1)));
        MarkupTraining training =
                new MarkupTraining(Stream.concat(pages.stream(), more.stream()).toList(), 1);
        progress.accept("training " + FOLDS + " models");
        List<MarkupModel> models = IntStream.range(0, FOLDS)
                .parallel()
                .mapToObj(fold -> training.fit(page -> page.fold(FOLDS) != fold, Map.of()))
                .toList();
        ArticleCleaner anyTopic = ArticleCleaner.builtIn().anySubject();
        for (LabelledPage page : pages) {
            ArticleCleaner heldOut = anyTopic.with(own -> own.withMarkup(() -> models.get(page.fold(FOLDS))));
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
        addStored("trafilatura 2.2.0", data.resolve(FILES.get(2)));
        addStored("Readability 0.6.0", data.resolve(FILES.get(3)));
        texts.forEach((system, own) -> results.put(
                system,
                pages.parallelStream()
                        .map(page -> {
                            String text = own.getOrDefault(page.id(), "");
                            return new Result(page, page.score(text, false), page.score(text, true));
                        })
                        .toList()));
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
        Table all = table(
                "All sites",
                "Mean word 4-gram scores per page, in " + FOLDS
                        + "-fold cross-validation by site. F1, precision and recall"
                        + " forgive headlines, standfirsts and captions that the ground truth omits; strict F1 does not."
                        + " Intervals are 95%, clustered by site. Features and settings were developed on all folds but"
                        + " the first. The text model behind --text-only was trained on some of these sites.",
                page -> true);
        Table untouched = table(
                "First fold",
                "These sites were not used to develop the model's features or settings. The rules for hidden paragraphs, repeats and comments were written after inspecting their errors.",
                page -> page.fold(FOLDS) == 0);
        String finding = String.format(
                Locale.ROOT,
                "On held-out sites, Parasift scores an F1 of %.3f and trafilatura %.3f, across all languages.",
                f1(results.getOrDefault(OURS, List.of())).value(),
                f1(results.getOrDefault("trafilatura 2.2.0", List.of())).value());
        return new ScoreReport(
                        "html",
                        "Article extraction from HTML",
                        List.of(
                                all.withChart("Word 4-gram F1, higher is better", "F1", "System", "Language"),
                                untouched),
                        hashes,
                        pages.size() + " pages from "
                                + pages.stream()
                                        .map(LabelledPage::site)
                                        .distinct()
                                        .count() + " sites")
                .withFinding(finding);
    }

    private Table table(String title, String text, Predicate<LabelledPage> selected) {
        List<List<Object>> rows = new ArrayList<>();
        for (boolean english : new boolean[] {true, false}) {
            results.forEach((system, all) -> {
                List<Result> own = all.stream()
                        .filter(result -> selected.test(result.page)
                                && result.page.language().equals("en") == english)
                        .toList();
                if (!own.isEmpty()) {
                    rows.add(List.of(
                            english ? "English" : "Other",
                            system,
                            own.size(),
                            f1(own),
                            mean(own, result -> result.forgiving.precision()),
                            mean(own, result -> result.forgiving.recall()),
                            mean(own, result -> result.strict.f1()),
                            (int) own.stream()
                                    .filter(result -> result.strict.recall() < 0.5)
                                    .count()));
                }
            });
        }
        return new Table(
                title,
                text,
                "Language | System | Pages | F1 | Precision | Recall | Strict F1 | Pages that lose half",
                rows);
    }

    private static Estimate f1(List<Result> own) {
        double mean = mean(own, result -> result.forgiving.f1());
        Map<String, Double> residuals = new TreeMap<>();
        own.forEach(result -> residuals.merge(result.page.site(), result.forgiving.f1() - mean, Double::sum));
        double margin = 1.96
                * Math.sqrt(residuals.values().stream().mapToDouble(r -> r * r).sum())
                / own.size();
        return new Estimate(mean, Math.max(0, mean - margin), Math.min(1, mean + margin));
    }

    private static double mean(List<Result> own, ToDoubleFunction<Result> metric) {
        return own.stream().mapToDouble(metric).average().orElse(0);
    }
}

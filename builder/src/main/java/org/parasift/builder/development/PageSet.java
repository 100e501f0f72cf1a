package org.parasift.builder.development;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.parasift.builder.development.Metric.Kind;
import org.parasift.builder.measures.PageFolds;
import org.parasift.builder.measures.PageScore;
import org.parasift.classify.ArticleCleaner;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.train.internal.markup.LabelledPage;
import org.parasift.train.internal.text.Hashes;
import org.parasift.train.internal.wording.ReadLog;

/** Web pages with their article text, which measure extraction from HTML with the topic filter off. */
record PageSet(String title, String file) implements DevelopmentSet {
    /** Ground truth of these origins was taken from markup that the markup model reads too. */
    private static final Set<String> FROM_MARKUP = Set.of("microdata", "json-ld");

    private record Scored(String site, PageScore a, PageScore b) {}

    @Override
    public List<String> files() {
        return List.of(file);
    }

    @Override
    public List<SetResult> compare(Path folder, ModelPair models, long seed, List<ReadLog> notices) throws IOException {
        Path path = folder.resolve(file);
        ArticleCleaner a = models.a().cleaner().anyTopic();
        ArticleCleaner b = models.b().cleaner().anyTopic();
        List<Scored> pages =
                read(path).parallel().map(page -> score(page, a, b)).toList();
        if (pages.isEmpty()) {
            return List.of();
        }
        List<String> sites = pages.stream().map(Scored::site).distinct().toList();
        List<Metric> metrics = List.of(
                Metrics.mean(
                        "word 4-gram F1",
                        Kind.OTHER,
                        observe(pages, sites, page -> page.forgiving().f1()),
                        seed),
                Metrics.mean(
                        "word 4-gram recall",
                        Kind.STORY,
                        observe(pages, sites, page -> page.forgiving().recall()),
                        seed),
                Metrics.mean(
                        "half the story kept",
                        Kind.STORY,
                        observe(pages, sites, page -> page.losesHalf() ? 0 : 1),
                        seed));
        Map<String, String> hash = Map.of(String.valueOf(path.getFileName()), Hashes.sha256(Files.readAllBytes(path)));
        return List.of(
                new SetResult(title, file, pages.size(), sites.size(), TrainingOverlap.ofPages(hash, models), metrics));
    }

    /** Returns the pages that may be scored. Each is parsed when the stream reaches it. */
    static Stream<LabelledPage> read(Path path) throws IOException {
        return LabelledPage.readLines(path, List.of("id", "site", "html", "body"), json -> json).stream()
                .filter(json -> !FROM_MARKUP.contains(json.path("truth_by").asText()))
                .map(PageSet::parse)
                .filter(page -> !PageFolds.isHeldOut(page));
    }

    private static LabelledPage parse(JsonNode json) {
        String id = json.path("id").asText();
        return new LabelledPage(
                id,
                json.path("site").asText(),
                json.path("language").asText(),
                HtmlText.page(id, json.path("html").asText()),
                json.path("body").asText(),
                json.path("optional").valueStream().map(JsonNode::asText).toList(),
                json.path("extras").valueStream().map(JsonNode::asText).toList());
    }

    private static Scored score(LabelledPage page, ArticleCleaner a, ArticleCleaner b) {
        String textA = a.clean(page.page()).text();
        String textB = b.clean(page.page()).text();
        PageScore scoreA = PageScore.of(page, textA);
        // Scoring takes longer than cleaning, and the models agree on most pages.
        return new Scored(page.site(), scoreA, textA.equals(textB) ? scoreA : PageScore.of(page, textB));
    }

    private static List<Observation<Double>> observe(
            List<Scored> pages, List<String> sites, ToDoubleFunction<PageScore> value) {
        return pages.stream()
                .map(page -> new Observation<>(
                        sites.indexOf(page.site), value.applyAsDouble(page.a), value.applyAsDouble(page.b)))
                .toList();
    }
}

package org.parasift.builder.development;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.parasift.builder.development.CleanedTexts.Text;
import org.parasift.builder.development.Metric.Kind;
import org.parasift.builder.measures.PageFolds;
import org.parasift.builder.measures.Retention;
import org.parasift.builder.measures.ScraperCorpus;
import org.parasift.builder.measures.ScraperCorpus.Page;
import org.parasift.builder.measures.StoryCounter;
import org.parasift.builder.measures.StoryCounter.Counts;
import org.parasift.train.internal.wording.ReadLog;

/**
 * The texts that real scrapers extracted from pages with ground truth. The {@linkplain PageFolds held-out pages} are in
 * the same files, and are skipped while reading.
 *
 * @param pageFile the pages with their ground truth
 * @param step the set is a fixed sample of about one in this many texts
 */
record ScrapedSet(String title, String file, String pageFile, int step) implements DevelopmentSet {
    @Override
    public List<String> files() {
        return List.of(file, pageFile);
    }

    @Override
    public List<SetResult> compare(Path folder, ModelPair models, long seed, List<ReadLog> notices) throws IOException {
        ScraperCorpus corpus = ScraperCorpus.read(
                folder.resolve(pageFile),
                folder.resolve(file),
                (page, scraper) ->
                        !PageFolds.isHeldOut(page.site()) && CleanedTexts.isSampled(id(page, scraper), step));
        CleanedTexts texts = new CleanedTexts(corpus.pages().parallelStream()
                .flatMap(page -> clean(page, models).stream())
                .toList());
        if (texts.texts().isEmpty()) {
            return List.of();
        }
        // A model that was trained on the pages has seen the stories of these texts.
        TrainingOverlap overlap = TrainingOverlap.ofFile(corpus.hashes(), models);
        return List.of(texts.result(title, file, "site", overlap, metrics(texts.observations(), seed), seed));
    }

    private static List<Text> clean(Page page, ModelPair models) {
        StoryCounter counter = new StoryCounter(page.body(), page.forgiven());
        List<Text> texts = new ArrayList<>();
        page.texts().forEach((scraper, text) -> {
            Counts before = counter.count(text);
            if (before.story() >= Retention.LEAST_STORY) {
                texts.add(Text.clean(id(page, scraper), page.site(), text, before, counter::count, models));
            }
        });
        return texts;
    }

    private static String id(Page page, String scraper) {
        return page.id() + " " + scraper;
    }

    private static List<Metric> metrics(List<Observation<Retention>> texts, long seed) {
        List<Observation<Double>> removed = Observation.values(
                texts.stream()
                        .filter(text -> text.a().boilerplateRemoved().isPresent())
                        .toList(),
                text -> text.boilerplateRemoved().orElseThrow());
        return List.of(
                Metrics.mean("boilerplate removed", Kind.OTHER, removed, seed),
                Metrics.mean("story kept", Kind.STORY, Observation.values(texts, Retention::storyKept), seed));
    }
}

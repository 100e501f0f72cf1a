package org.parasift.builder.development;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.parasift.builder.development.Metric.Kind;
import org.parasift.builder.measures.CharacterCounts;
import org.parasift.builder.segments.LabelledLines;
import org.parasift.builder.segments.Scrape;
import org.parasift.builder.segments.Scraper;
import org.parasift.classify.ArticleCleaner;
import org.parasift.train.internal.wording.ReadLog;

/** Labelled articles with all their lines joined by spaces, which measure the removal of segments by characters. */
record JoinedSet(ParagraphSet source) implements DevelopmentSet {
    @Override
    public List<String> files() {
        return source.files();
    }

    @Override
    public List<SetResult> compare(Path folder, ModelPair models, long seed, List<ReadLog> notices) throws IOException {
        return source.unseen(folder, models).stream()
                .map(rows -> rows.result(source.title() + ", one line", source.file(), metrics(rows, models, seed)))
                .toList();
    }

    private static List<Metric> metrics(UnseenRows rows, ModelPair models, long seed) {
        ArticleCleaner a = models.a().cleaner().anyTopic();
        ArticleCleaner b = models.b().cleaner().anyTopic();
        List<Observation<CharacterCounts>> articles = rows.articles().parallelStream()
                .map(article -> {
                    Scrape joined = Scraper.ONE_SPACE.scrape(LabelledLines.of(article), new SplittableRandom(0));
                    return new Observation<>(
                            rows.sites().of(article.getFirst()),
                            CharacterCounts.of(joined, a),
                            CharacterCounts.of(joined, b));
                })
                .toList();
        return List.of(
                new PairedStatistic<>(articles, (counts, weights) -> CharacterCounts.fractions(counts, weights)[0])
                        .compare("boilerplate removed", Kind.OTHER, seed),
                new PairedStatistic<>(articles, (counts, weights) -> CharacterCounts.fractions(counts, weights)[1])
                        .compare("story characters kept", Kind.STORY, seed),
                Metrics.damage("story sentences cut", articles, CharacterCounts::cutSentences, seed));
    }
}

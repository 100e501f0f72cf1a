package org.parasift.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.parasift.bench.quality.ScrapedText;
import org.parasift.bench.report.ScoreReport;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.ParagraphClassifier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Scores the built-in model on scraped articles in other languages. */
@Command(
        name = "scraped",
        header = "Scores the built-in model on scraped articles in languages other than English.",
        description = "Writes scraped.md, scraped.html and scraped.json.",
        footer = "  parasift bench scraped --data DIR --compare release-0.3.0.psm")
final class ScrapedCommand extends ScoreCommand {
    @Option(names = "--compare", paramLabel = "FILE", description = "Also score this model; can be repeated.")
    private List<Path> others = new ArrayList<>();

    @Override
    ScoreReport measure() throws IOException {
        Map<String, ArticleCleaner> cleaners = new LinkedHashMap<>();
        cleaners.put("Parasift", ArticleCleaner.builtIn());
        for (Path file : others) {
            cleaners.put(String.valueOf(file.getFileName()), ArticleCleaner.of(ParagraphClassifier.load(file)));
        }
        Path data = data(ScrapedText.ARTICLES, ScrapedText.DEVELOPMENT_LABELS);
        return new ScrapedText(data, Reports.root().resolve("train/labels/languages/test.csv")).report(cleaners);
    }
}

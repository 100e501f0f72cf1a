package org.parasift.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.parasift.bench.quality.BlindTest;
import org.parasift.bench.report.ScoreReport;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.news.LabelFiles;
import org.parasift.train.news.RecentArticles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Scores the built-in model on the blind test set. */
@Command(
        name = "blind",
        header = "Scores the built-in model on the blind test set.",
        description = "Run it on finished models only: a test set that guides development is no longer blind."
                + " Writes blind.md, blind.html and blind.json.",
        footer = "  parasift bench blind --data DIR --compare release-0.2.0.psm")
final class BlindCommand extends ScoreCommand {
    @Option(names = "--compare", paramLabel = "FILE", description = "Also score this model; can be repeated.")
    private List<Path> others = new ArrayList<>();

    @Override
    ScoreReport measure() throws IOException {
        RecentArticles data = RecentArticles.read(
                data(RecentArticles.FILE), LabelFiles.in(Reports.root().resolve("labels")));
        Map<String, ArticleCleaner> cleaners = new LinkedHashMap<>();
        cleaners.put("Parasift", ArticleCleaner.builtIn());
        for (Path file : others) {
            cleaners.put(String.valueOf(file.getFileName()), ArticleCleaner.of(ParagraphClassifier.load(file)));
        }
        return BlindTest.report(data, cleaners);
    }
}

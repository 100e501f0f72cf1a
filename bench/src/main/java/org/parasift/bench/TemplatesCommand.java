package org.parasift.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.parasift.bench.internal.templates.SiteCorpora;
import org.parasift.bench.internal.templates.TemplateBenchmark;
import org.parasift.bench.internal.templates.TemplateTraining;
import org.parasift.bench.report.ScoreReport;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.news.LabelFiles;
import org.parasift.train.news.RecentArticles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures site templates, or fits the model that decides them. */
@Command(
        name = "templates",
        header = "Measures site templates and the drop threshold.",
        description = "Compares the built-in model with and without site templates, and with paragraph deduplication.",
        footer = {"  parasift bench templates --data DIR", "  parasift bench templates --data DIR --fit weights.txt"})
final class TemplatesCommand extends ScoreCommand {
    @Option(
            names = "--fit",
            paramLabel = "FILE",
            description = "Instead, train the template model, print its cross-validation and write its weights.")
    private @Nullable Path weights;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (weights == null) {
            return super.call();
        }
        TemplateTraining training = TemplateTraining.of(corpora(), ParagraphClassifier.builtIn());
        terminal().print(training.crossValidation().markdown());
        terminal().flush();
        Files.writeString(weights, training.weightsFile());
        return 0;
    }

    @Override
    ScoreReport measure() throws IOException {
        SiteCorpora corpora = corpora();
        RecentArticles blind =
                RecentArticles.read(data(), LabelFiles.in(Reports.root().resolve("labels")));
        return new TemplateBenchmark(ParagraphClassifier.builtIn()).run(corpora, blind);
    }

    private SiteCorpora corpora() {
        data(SiteCorpora.TRAINING.toArray(String[]::new));
        Path data = data(SiteCorpora.OTHER_LANGUAGES.toArray(String[]::new));
        return new SiteCorpora(data, Reports.root().resolve("train/labels/templates"));
    }
}

package org.parasift.bench.command.scores;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.parasift.bench.command.Reports;
import org.parasift.bench.internal.templates.SiteCorpora;
import org.parasift.bench.internal.templates.TemplateBenchmark;
import org.parasift.bench.report.ScoreReport;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.news.LabelFiles;
import org.parasift.train.news.RecentArticles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures site templates. */
@Command(
        name = "templates",
        header = "Measures site templates and the drop threshold.",
        description = "Compares the built-in model with and without site templates, and with two baselines.",
        footer = "  parasift bench templates --data DIR")
public final class TemplatesCommand extends ScoreCommand {
    @Option(
            names = "--fit",
            paramLabel = "FILE",
            description = "Deprecated: templates have no weights. Writes a file that says so.")
    private @Nullable Path weights;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (weights == null) {
            return super.call();
        }
        String notice = "Site templates have no weights since version 0.5.0, so there is nothing to fit.\n";
        Files.writeString(weights, "# " + notice);
        terminal().print(notice);
        terminal().flush();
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
        data(SiteCorpora.ENGLISH.toArray(String[]::new));
        Path data = data(SiteCorpora.OTHER_LANGUAGES.toArray(String[]::new));
        return new SiteCorpora(data, Reports.root().resolve("train/labels/templates"));
    }
}

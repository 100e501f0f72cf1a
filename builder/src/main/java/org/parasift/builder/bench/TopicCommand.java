package org.parasift.builder.bench;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.parasift.bench.ScoreCommand;
import org.parasift.bench.report.Reports;
import org.parasift.bench.report.ScoreReport;
import org.parasift.builder.bench.topic.TopicRun;
import org.parasift.builder.topic.TopicData;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how well a model separates geopolitics from other news. */
@Command(
        name = "topic",
        header = "Measures how well the topic model separates geopolitics from other news.",
        description =
                "Counts the articles that are dropped, marked for review and kept, by section, threshold and language,"
                        + " and the single paragraphs that are labelled spam."
                        + " Prints the report and writes topic.md, topic.json and topic.html.",
        footer = {
            "  parasift bench topic --data DIR",
            "  parasift bench topic --data DIR --model news.psm --out report/"
        })
final class TopicCommand extends ScoreCommand {
    @Option(names = "--model", paramLabel = "FILE", description = "Model to measure. Default: the built-in model.")
    private @Nullable Path model;

    @Override
    protected ScoreReport measure() throws IOException {
        Path data = data(
                TopicData.POOL,
                TopicData.DEVELOPMENT,
                TopicData.MULTILINGUAL_DEVELOPMENT,
                TopicData.SECOND_MULTILINGUAL_DEVELOPMENT,
                TopicRun.SITES,
                TopicRun.MORE_SITES,
                TopicRun.RECENT,
                TopicRun.OLDER,
                TopicRun.TRANSLATIONS);
        Model measured = model == null ? ParagraphClassifier.builtIn().model() : ModelFile.read(model);
        conditions.put("Model", model == null ? "built-in" : String.valueOf(model.getFileName()));
        return new TopicRun(measured).run(data, Reports.root().resolve("builder/labels"));
    }
}

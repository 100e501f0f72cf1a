package org.parasift.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.parasift.bench.report.RunInfo;
import org.parasift.bench.topic.TopicRun;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.topic.TopicData;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures how well a model separates geopolitics from other news. */
@Command(
        name = "topic",
        header = "Measures how well the topic model separates geopolitics from other news.",
        description =
                "Counts the articles that are dropped, marked for review and kept, by section, threshold and language."
                        + " Prints the report and writes topic.md, topic.json and topic.html.",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  parasift bench topic --data DIR",
            "  parasift bench topic --data DIR --model news.psm --out report/"
        })
final class TopicCommand implements Callable<Integer> {
    @Mixin
    private ScoreOptions options = new ScoreOptions();

    @Option(names = "--model", paramLabel = "FILE", description = "Model to measure. Default: the built-in model.")
    private @Nullable Path model;

    @Override
    public Integer call() throws IOException {
        Path data = options.data(
                TopicData.POOL,
                TopicData.DEVELOPMENT,
                TopicData.MULTILINGUAL_DEVELOPMENT,
                TopicRun.RECENT,
                TopicRun.OLDER);
        Model measured = model == null ? ParagraphClassifier.builtIn().model() : ModelFile.read(model);
        RunInfo info = RunInfo.here("topic", Reports.root(), "", "", "");
        options.write(
                new TopicRun(measured).run(data, Reports.root().resolve("train/labels")),
                info,
                Map.of("Model", model == null ? "built-in" : String.valueOf(model.getFileName())));
        return 0;
    }
}

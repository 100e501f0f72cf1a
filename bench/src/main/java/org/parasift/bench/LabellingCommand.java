package org.parasift.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.parasift.bench.quality.LabellingRun;
import org.parasift.bench.report.RunInfo;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.train.internal.xgboost.XGBoostLibrary;
import org.parasift.train.io.AtomicFile;
import org.parasift.train.news.LabelFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures what the order is worth in which articles are labelled. */
@Command(
        name = "labelling",
        description =
                "Adapts a model to articles that parasift label would choose, and to as many drawn at random, the labels of"
                        + " articles-dev.csv playing the person. Prints and writes labelling.md and labelling.json.",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  parasift bench labelling --data DIR",
            "  parasift bench labelling --data DIR --model unseen.psm --splits 20"
        })
final class LabellingCommand implements Callable<Integer> {
    @Mixin
    private ScoreOptions options = new ScoreOptions();

    @Option(
            names = "--model",
            paramLabel = "FILE",
            description =
                    "A model that has seen nothing of these sites. It takes some ten minutes to make; where this file is"
                            + " missing, it is written for the next run.")
    private @Nullable Path model;

    @Option(
            names = "--splits",
            paramLabel = "N",
            description = "How often the articles are divided anew. Default: ${DEFAULT-VALUE}.")
    private int splits = 10;

    @Override
    public Integer call() throws IOException {
        Path data = options.data("articles-dev.csv");
        RunInfo info = RunInfo.here("labelling", Reports.root(), "", "", "");
        LabellingRun run = new LabellingRun(data, options.quick() ? 1 : splits, options.quick() ? 1 : 3);
        options.write(run.run(unseen(run), options::say), info, Map.of());
        return 0;
    }

    private Model unseen(LabellingRun run) throws IOException {
        if (model != null && Files.exists(model)) {
            return ModelFile.read(model);
        }
        XGBoostLibrary.require();
        options.say("a model that has seen nothing of these sites");
        Model made = run.unseen(LabelFiles.in(Reports.root().resolve("labels")));
        if (model != null) {
            AtomicFile.write(model, file -> ModelFile.write(made, file));
        }
        return made;
    }
}

package org.parasift.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.bench.quality.QualityRun;
import org.parasift.bench.quality.RecipeVariants;
import org.parasift.bench.report.ScoreReport;
import org.parasift.train.internal.xgboost.XGBoostLibrary;
import org.parasift.train.news.LabelFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the accuracy of a tree model, by cross-validation. */
@Command(
        name = "quality",
        header = "Measures the accuracy of a tree model, by cross-validation.",
        description = "Cross-validates the model by site, and scores it on spliced articles, the seeds and pages"
                + " from other collections. Writes quality.md, quality.html and quality.json.",
        footer = {
            "  parasift bench quality --data DIR",
            "  parasift bench quality --data DIR --models quality-models/",
            "  parasift bench quality --data DIR --quick --out quick/"
        })
final class QualityCommand extends ScoreCommand {
    private static final int FOLDS = 5;
    private static final int QUICK_FOLDS = 2;
    private static final int THREADS = 2;

    @Option(
            names = "--labels",
            paramLabel = "FILE",
            arity = "1..*",
            description =
                    "Label files for the paragraphs and topics of articles-raw. Default: the files in train/labels/.")
    private List<Path> labels = new ArrayList<>();

    @Option(
            names = "--ablation",
            description = "Add the first-stage variants of bench costs to this report; takes several times as long.")
    private boolean ablation;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed. Default: ${DEFAULT-VALUE}.")
    private long seed = 1;

    @Option(
            names = "--models",
            paramLabel = "DIR",
            description = "Cache the fold models in this folder, which can be the --cache of train --shipped.")
    private @Nullable Path models;

    @Override
    ScoreReport measure() throws IOException {
        Path data = data();
        XGBoostLibrary.require();
        LabelFiles files = labels.isEmpty() ? LabelFiles.in(Reports.root().resolve("labels")) : LabelFiles.of(labels);
        Path seeds = Reports.root().resolve("seeds");
        int folds = quick ? QUICK_FOLDS : FOLDS;
        QualityRun run = new QualityRun(data, files, seeds, folds, THREADS, seed, Optional.ofNullable(models));
        RecipeVariants recipe = RecipeVariants.of(seed, quick);
        conditions.put("Recipe", recipe.text());
        return run.run(recipe, ablation, this::say);
    }
}

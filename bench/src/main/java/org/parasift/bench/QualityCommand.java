package org.parasift.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.parasift.bench.model.BuiltInBench;
import org.parasift.bench.quality.QualityRun;
import org.parasift.bench.quality.RecipeVariants;
import org.parasift.bench.report.Measurement;
import org.parasift.bench.report.RunInfo;
import org.parasift.bench.report.ScoreReport;
import org.parasift.train.internal.xgboost.XGBoostLibrary;
import org.parasift.train.news.LabelFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures how right the news model is. */
@Command(
        name = "quality",
        description =
                "Fits news models without a fifth of the data, by article and by site, and scores them on that fifth;"
                        + " spliced articles, other topics, the seeds and pages of other collections as well. Prints and writes"
                        + " quality.md and quality.json.",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  parasift bench quality --data DIR",
            "  parasift bench quality --data DIR --models quality-models/",
            "  parasift bench quality --data DIR --quick --out quick/"
        })
final class QualityCommand implements Callable<Integer> {
    private static final int FOLDS = 5;
    private static final int QUICK_FOLDS = 2;
    private static final int THREADS = 2;
    private static final int SPEED_FORKS = 3;

    @Mixin
    private ScoreOptions options = new ScoreOptions();

    @Option(
            names = "--labels",
            paramLabel = "FILE",
            arity = "1..*",
            description =
                    "Label files without text, which name paragraphs of articles-raw; subjects.csv says what its articles"
                            + " are about. Default: the files in train/labels/.")
    private List<Path> labels = new ArrayList<>();

    @Option(names = "--ablation", description = "Also without each part of the recipe; takes about twice as long.")
    private boolean ablation;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Of folds, training, splices and bootstraps. Default: ${DEFAULT-VALUE}.")
    private long seed = 1;

    @Option(
            names = "--models",
            paramLabel = "DIR",
            description =
                    "Keep the models of the folds in this folder; those that are there already are not trained again,"
                            + " which takes minutes in place of half an hour.")
    private @Nullable Path models;

    @Override
    public Integer call() throws IOException {
        Path data = options.data();
        XGBoostLibrary.require();
        boolean quick = options.quick();
        QualityRun run = new QualityRun(
                data,
                labels.isEmpty() ? LabelFiles.in(Reports.root().resolve("labels")) : LabelFiles.of(labels),
                Reports.root().resolve("seeds"),
                quick ? QUICK_FOLDS : FOLDS,
                THREADS,
                seed,
                Optional.ofNullable(models));
        Profile profile = Profile.FULL.withForks(SPEED_FORKS);
        RunInfo info = RunInfo.here("quality", Reports.root(), String.join(" ", Profile.JVM_ARGS), profile.text(), "");
        Optional<Measurement> speed = quick ? Optional.empty() : Optional.of(speed(data, profile, info));
        RecipeVariants recipe = RecipeVariants.of(seed, quick);
        ScoreReport report = run.run(speed, recipe, ablation, info.commit(), options::say);
        Map<String, String> conditions = new LinkedHashMap<>();
        speed.ifPresent(measured -> conditions.put(
                "Speed",
                info.cpu() + ", " + info.cores() + " cores, load before " + info.load() + "; " + info.method()
                        + "; articles without labels"));
        conditions.put("Recipe", recipe.text());
        options.write(report, info, conditions);
        return 0;
    }

    /** The speed of this build's built-in model, measured before anything else keeps the machine busy. */
    private static Measurement speed(Path data, Profile profile, RunInfo info) throws IOException {
        Path articles = data.resolve("articles-raw.jsonl.gz").toAbsolutePath();
        return profile.measure(
                        List.of(BuiltInBench.class.getName() + ".parasift$"),
                        info,
                        false,
                        Map.of("bench.articles", articles.toString()))
                .measurements()
                .get(0);
    }
}

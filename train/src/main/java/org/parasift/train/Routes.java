package org.parasift.train;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.Model;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.VectorTable;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.eval.Prediction;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.run.Outcome;
import org.parasift.train.internal.run.Route;
import org.parasift.train.internal.run.TrainingOptions;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.LabelOptions;
import org.parasift.train.tribuo.CorpusDataSource;

/** Runs each {@link Route}, by passing the options to the class that implements it. */
record Routes(Corpus corpus, TrainingOptions options) {
    static Outcome multiLabel(MultiLabelCorpus corpus, TrainingOptions options) {
        return MultiLabelRun.outcome(corpus, Candidates.of(corpus, options), options.seed, options.progress);
    }

    Outcome run(Route route) {
        return switch (route.method()) {
            case FINE_TUNING -> fineTune(route.labels().orElseThrow());
            case FROM_SCRATCH -> fromScratch().warned(route.adviceOnCleaning(corpus, options));
            case TRIBUO -> tribuo();
            case MULTI_LABEL -> throw new IllegalArgumentException("the data has one label per text");
        };
    }

    private Outcome fineTune(CleaningLabels labels) {
        FineTuneRun.Base given = options.base.get();
        return FineTuneRun.outcome(
                new TuningData(corpus, labels),
                settings(),
                new FineTuneRun.Base(labels.fitting(given.model()), given.name(), given.development()),
                options.mostProbable ? LabelOptions.MOST_PROBABLE : LabelOptions.DEFAULT,
                options.progress);
    }

    private Outcome.SingleLabel fromScratch() {
        Candidates candidates = Candidates.of(corpus, options);
        Candidates.Selected selected = candidates.select(corpus, settings(), options.progress);
        int tried = selected.choice().isPresent() ? candidates.all().size() : 0;
        return TrainRun.outcome(corpus, settings(), selected, labelOptions(), new AfterChoice(options.progress, tried));
    }

    private Outcome tribuo() {
        boolean hasEncoder = options.vectors.flatMap(VectorTable::encoder).isPresent();
        if (options.trainers.size() > 1 || options.recipes.size() > 1 || hasEncoder || !options.dropLabels.isEmpty()) {
            throw new IllegalStateException("a model in Tribuo's format allows only one trainer and one recipe,"
                    + " and neither an encoder nor labels to drop");
        }
        Optional<FeatureRecipe> named = options.recipes.stream().findFirst().map(TrainingOptions.NamedRecipe::recipe);
        Optional<FeatureRecipe> recipe = options.vectors
                .map(table ->
                        Recipes.withVectors(named.orElseGet(() -> CorpusDataSource.defaultRecipe(corpus)), table, true))
                .or(() -> named);
        Choice.Candidate only = new Choice.Candidate(options.trainers.get(0), recipe, "");
        return TribuoRun.outcome(corpus, settings().with(only), options.progress);
    }

    /** Articles of on-topic and spam get no label thresholds, because their model is for cleaning. */
    private LabelOptions labelOptions() {
        boolean isForCleaning = !corpus.plain() && FineTuneRun.supports(corpus);
        return new LabelOptions(
                options.hasDefaultMethod() && !options.mostProbable && !isForCleaning, options.dropLabels);
    }

    /** The runs read no data and write no file, so the paths of the settings are unused. */
    private TrainRun.Settings settings() {
        Path unused = Path.of("");
        return new TrainRun.Settings(
                unused,
                options.columns,
                false,
                Optional.empty(),
                TrainerSpec.USUAL,
                options.seed,
                options.bySite,
                options.maxFeatures,
                options.calibration,
                unused);
    }

    /** Reports the final run as the last part of the work, after one part for each candidate that was tried. */
    private record AfterChoice(TrainRun.Progress whole, int tried) implements TrainRun.Progress {
        @Override
        public void step(String what, int done, int of) {
            whole.step(what, tried * of + done, (tried + 1) * of);
        }

        @Override
        public void fold(Optional<Model> model, List<Prediction> predictions) {
            whole.fold(model, predictions);
        }
    }
}

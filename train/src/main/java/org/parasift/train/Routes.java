package org.parasift.train;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.parts.settings.DropLabelRequirement;
import org.parasift.features.internal.recipe.FeatureRecipe;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.eval.Prediction;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.eval.CrossValidator.Fold;
import org.parasift.train.internal.run.Route;
import org.parasift.train.internal.run.RunDetails;
import org.parasift.train.internal.run.TrainingOptions;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.LabelOptions;
import org.parasift.train.tribuo.CorpusDataSource;

/** Runs each {@link Route}, by passing the options to the class that implements it. */
record Routes(Corpus corpus, TrainingOptions options) {
    private static final int MAX_CHECKED_ROWS = 2000;

    static RunDetails multiLabel(MultiLabelCorpus corpus, TrainingOptions options) {
        MultiLabelRun.Trained run =
                MultiLabelRun.train(corpus, Candidates.of(corpus, options), options.seed, options.progress);
        return new RunDetails.MultiLabel(run.outcome(), run.tried(), run.chosen());
    }

    RunDetails run(Route route) {
        return switch (route.method()) {
            case FINE_TUNING -> fineTune(route.labels().orElseThrow());
            case FROM_SCRATCH -> fromScratch(route);
            case TRIBUO -> tribuo();
            case MULTI_LABEL -> throw new IllegalArgumentException("the data has one label per text");
        };
    }

    private RunDetails fineTune(CleaningLabels labels) {
        TrainingOptions.Start given = options.base.get();
        return FineTuneRun.train(
                new TuningData(corpus, labels),
                settings(),
                new FineTuneRun.Base(labels.fitting(given.model()), given.name(), given.development()),
                options.mostProbable ? LabelOptions.MOST_PROBABLE : LabelOptions.DEFAULT,
                options.progress);
    }

    private RunDetails fromScratch(Route route) {
        Candidates candidates = Candidates.of(corpus, options);
        Candidates.Selected selected = candidates.select(corpus, settings(), options.progress);
        Optional<Choice> choice = selected.choice();
        TrainRun.Settings best = settings().with(selected.best());
        TrainRun.Progress progress = new AfterChoice(
                options.progress, choice.isPresent() ? candidates.all().size() : 0);
        TrainedModel trained =
                TrainRun.train(corpus, best, choice, labelOptions(), progress).withRemovals();
        if (!DropLabelRequirement.isIn(trained.model().manifest())) {
            trained = trained.warned(
                    route.adviceOnCleaning(corpus, options).stream().toList());
        }
        return new RunDetails.FromScratch(
                TrainRun.outcome(corpus, best, choice, trained),
                choice,
                TrainRun.onUnseenSites(corpus, best, labelOptions()),
                options.anyway ? Optional.empty() : reversedLabels());
    }

    /** Only the labels on-topic and spam have a meaning that the built-in model can check. */
    private Optional<String> reversedLabels() {
        if (!corpus.labels().equals(CleaningLabels.STANDARD.sorted())) {
            return Optional.empty();
        }
        Model builtIn = ParagraphClassifier.builtIn().model();
        List<Example> rows = corpus.counted();
        int step = 1 + rows.size() / MAX_CHECKED_ROWS;
        List<Example> sample = IntStream.iterate(0, i -> i < rows.size(), i -> i + step)
                .mapToObj(rows::get)
                .toList();
        return new Objections("built-in", CleaningLabels.STANDARD, SamplingUnits.of(corpus), options.seed)
                .reversedLabels(Fold.of(builtIn, corpus.labels(), sample).predictions());
    }

    private RunDetails tribuo() {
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
        return new RunDetails.Tribuo(TribuoRun.outcome(corpus, settings().with(only), options.progress));
    }

    /** Articles of on-topic and spam get no label thresholds, because their model is for cleaning. */
    private LabelOptions labelOptions() {
        boolean isForCleaning = !corpus.plain() && FineTuneRun.supports(corpus);
        return new LabelOptions(
                options.hasDefaultMethod() && !options.mostProbable && !isForCleaning, options.dropLabels);
    }

    private TrainRun.Settings settings() {
        return new TrainRun.Settings(
                options.columns,
                Optional.empty(),
                TrainerSpec.USUAL,
                options.seed,
                options.bySite,
                options.maxFeatures,
                options.calibration);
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

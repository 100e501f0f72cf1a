package org.parasift.train.internal.route;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.parasift.classify.internal.parts.settings.DropLabelRequirement;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Intervals;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.internal.data.ColumnFeatures;
import org.parasift.train.internal.data.SamplingUnits;
import org.parasift.train.internal.eval.CrossValidator.Fold;
import org.parasift.train.internal.options.Candidate;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.StartingModel;
import org.parasift.train.internal.options.TrainingData;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.result.ScoredModel;
import org.parasift.train.internal.scratch.Candidates;
import org.parasift.train.internal.scratch.LinearTraining;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.LabelOptions;

/**
 * Selects a trainer and a recipe by cross-validation, and trains a model with them from scratch.
 *
 * @param reason says why this route applies
 */
record ScratchRoute(TrainingData data, TrainingOptions options, Phrase reason) implements Route<Outcome> {
    // Progress counts the cross-validation as nine tenths of the work.
    private static final int CROSS_VALIDATION = 9;
    private static final int STEPS = 10;

    /** The built-in model checks the labels of at most this many rows. */
    private static final int MAX_CHECKED_ROWS = 2000;

    @Override
    public Outcome.FromScratch train(Progress progress) {
        Corpus corpus = data.corpus();
        Candidates.Selected selected = Candidates.of(corpus, options)
                .with(ColumnFeatures.learn(corpus))
                .select(corpus, () -> options.split(corpus), options, progress.part(0, CROSS_VALIDATION, STEPS));
        selected.training().fitted().forEach(fold -> progress.fold(fold.model(), fold.predictions()));
        progress.step("completing the model", CROSS_VALIDATION, STEPS);
        ScoredModel scored = selected.training()
                .train(labelOptions(), selected.choice().lines())
                .withRemovals();

        if (!DropLabelRequirement.isIn(scored.model().manifest())) {
            scored = scored.warned(adviceOnCleaning().stream().toList());
        }
        return new Outcome.FromScratch(
                reason,
                corpus,
                scored.finished(data.columns()),
                selected.best().learner(options.seed()),
                selected.choice(),
                options.siteSplit(corpus).map(sites -> scores(selected.best(), sites)),
                options.anyway() ? Optional.empty() : reversedLabels());
    }

    private LabelOptions labelOptions() {
        return options.labels().suitedTo(data.corpus());
    }

    /** Says how to get a model that is safe for articles, if this one removes paragraphs. */
    Optional<Problem> adviceOnCleaning() {
        List<String> labels = data.corpus().labels();
        List<String> named = options.labels().dropLabels();
        List<String> dropped = named.isEmpty() ? List.of("spam") : named;
        if (!labels.containsAll(dropped)) {
            return Optional.empty();
        }
        List<Phrase> steps = new ArrayList<>();
        if (labels.size() > 2) {
            steps.add(Phrase.of("merge the labels into two"));
        }
        if (CleaningLabels.of(labels, named).isEmpty()) {
            steps.add(Phrase.of("train with ").plus(Phrase.of(Setting.DROP_LABEL, dropped.getFirst())));
        }
        options.scratchOption().ifPresent(option -> steps.add(Phrase.of("omit " + option)));
        Phrase remedy = Phrase.of("For one that cleans articles safely, ")
                .plus(Phrase.clauses(" and ", steps.toArray(Phrase[]::new)))
                .plus(".");
        return Optional.of(
                Problem.of("a model from scratch can remove much of a story.").withRemedy(remedy));
    }

    private Scores scores(Candidate settings, Split split) {
        List<Prediction> heldOut = LinearTraining.of(data.corpus(), () -> split, settings, options, Progress.NONE)
                .predictions(labelOptions());
        return Scores.of(data.corpus().labels(), heldOut, options.seed(), Intervals.NONE);
    }

    /** Only the labels on-topic and spam have a meaning that the built-in model can check. */
    private Optional<String> reversedLabels() {
        Corpus corpus = data.corpus();
        if (!CleaningLabels.areStandard(corpus)) {
            return Optional.empty();
        }
        StartingModel builtIn = StartingModel.builtIn();
        List<Example> rows = corpus.counted();
        int step = 1 + rows.size() / MAX_CHECKED_ROWS;
        List<Example> sample = IntStream.iterate(0, i -> i < rows.size(), i -> i + step)
                .mapToObj(rows::get)
                .toList();
        return new Objections(builtIn.name(), CleaningLabels.STANDARD, SamplingUnits.of(corpus), options.seed())
                .reversedLabels(
                        Fold.of(builtIn.model(), corpus.labels(), sample).predictions());
    }
}

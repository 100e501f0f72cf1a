package org.parasift.train;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.features.internal.recipe.FeatureRecipe;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.run.TrainingOptions;
import org.parasift.train.internal.run.TrainingOptions.NamedRecipe;

/**
 * Lists the trainers and recipes that a run from scratch compares, and selects one.
 *
 * @param prefersFirst whether these are defaults, of which another one must be clearly better than the first
 */
record Candidates(List<Choice.Candidate> all, boolean prefersFirst) {
    /** The settings to train with, and the comparison if there were several. */
    record Selected(Choice.Candidate best, Optional<Choice> choice) {}

    /** Returns the candidates of a run without options. */
    static Candidates defaults(Corpus corpus) {
        return new Candidates(DefaultSettings.candidates(corpus, Optional.empty()), true);
    }

    /** Returns the candidates that the options name, or else the defaults. */
    static Candidates of(Corpus corpus, TrainingOptions options) {
        if (!options.hasDefaultMethod()) {
            return new Candidates(named(options, TrainerSpec.USUAL, corpus.plain() ? "texts" : "articles"), false);
        }
        return new Candidates(
                encoder(options)
                        .map(encoder -> EncoderCandidates.of(corpus, encoder))
                        .orElseGet(() -> DefaultSettings.candidates(corpus, options.vectors)),
                true);
    }

    /** Lists the candidates for multi-label data, among which {@link MultiLabelRun} selects. */
    static List<Choice.Candidate> of(MultiLabelCorpus corpus, TrainingOptions options) {
        Optional<SentenceEncoder> encoder = encoder(options);
        if (options.hasDefaultMethod() && encoder.isPresent()) {
            return EncoderCandidates.of(corpus, encoder.get());
        }
        if (options.hasDefaultMethod() && options.vectors.isEmpty()) {
            return MultiLabelRun.defaultCandidates(corpus);
        }
        return named(options, MultiLabelRun.TRAINER, "words");
    }

    private static Optional<SentenceEncoder> encoder(TrainingOptions options) {
        return options.vectors.flatMap(VectorTable::encoder);
    }

    /** Combines each named recipe with each named trainer. A default stands in if the options name none. */
    private static List<Choice.Candidate> named(
            TrainingOptions options, TrainerSpec defaultTrainer, String defaultRecipe) {
        List<TrainerSpec> trainers = options.trainers.isEmpty() ? List.of(defaultTrainer) : options.trainers;
        List<NamedRecipe> recipes = options.recipes.isEmpty()
                ? List.of(new NamedRecipe(
                        defaultRecipe, Recipes.named(defaultRecipe).orElseThrow()))
                : options.recipes;
        List<Choice.Candidate> all = new ArrayList<>();
        for (NamedRecipe recipe : recipes) {
            trainers.forEach(trainer -> all.add(withVectors(trainer, recipe, options.vectors)));
        }
        return all;
    }

    private static Choice.Candidate withVectors(TrainerSpec trainer, NamedRecipe given, Optional<VectorTable> vectors) {
        String name = given.name();
        boolean isBuiltIn = Recipes.named(name).isPresent();
        if (vectors.isEmpty() && !(isBuiltIn && name.endsWith(Recipes.WITH_VECTORS))) {
            return new Choice.Candidate(trainer, Optional.of(given.recipe()), name);
        }
        boolean signed = !(trainer instanceof TrainerSpec.NaiveBayes);
        FeatureRecipe recipe = Recipes.withVectors(given.recipe(), vectors.orElseGet(VectorTable::builtIn), signed);
        String suffix = recipe.encoder().isPresent() ? EncoderCandidates.WITH_ENCODER : Recipes.WITH_VECTORS;
        return new Choice.Candidate(
                trainer, Optional.of(recipe), isBuiltIn ? name.replace(Recipes.WITH_VECTORS, "") + suffix : name);
    }

    /** Cross-validates the candidates, unless there is only one. The final run counts as one more step. */
    Selected select(Corpus corpus, TrainRun.Settings settings, TrainRun.Progress progress) {
        if (all.size() == 1) {
            return new Selected(all.get(0), Optional.empty());
        }
        // Only the steps are passed on: the folds of rejected candidates must not reach a report.
        TrainRun.Progress steps = (what, done, of) -> progress.step(what, done, of + 1);
        Choice choice = prefersFirst
                ? Choice.preferringFirst(corpus, settings, all, steps)
                : Choice.of(corpus, settings, all, steps);
        return new Selected(choice.best(), Optional.of(choice));
    }
}

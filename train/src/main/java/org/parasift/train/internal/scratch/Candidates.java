package org.parasift.train.internal.scratch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Intervals;
import org.parasift.train.eval.Prediction;
import org.parasift.train.eval.Scores;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.options.Candidate;
import org.parasift.train.internal.options.NamedRecipe;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.Choice;

/**
 * Lists the trainers and recipes that a run from scratch compares, and selects one by cross-validation. The most accurate
 * wins, or the first in a tie. If the first is preferred, another one is dropped as soon as it is unlikely to replace it.
 *
 * @param prefersFirst whether these are defaults, of which another one must be clearly better than the first
 */
public record Candidates(List<Candidate> all, boolean prefersFirst) {
    /** The standard errors by which a candidate must lead a preferred one. */
    private static final double CLEAR_LEAD = 1.5;

    /** The one-sided 95% quantile of the normal distribution. */
    private static final double UNLIKELY = 1.645;

    /** No candidate is dropped on fewer held-out rows, whose folds take little time anyway. */
    static final int MIN_ROWS_TO_DROP = 500;

    public Candidates {
        all = List.copyOf(all);
    }

    /** The settings to train with, their training with the folds that are already fitted, and the comparison if there were several. */
    public record Selected(Candidate best, LinearTraining training, Optional<Choice> choice) {
        /** Describes the compared settings for the manifest. */
        public List<String> lines() {
            return choice.map(Choice::lines).orElse(List.of());
        }
    }

    /** Returns the candidates of a run without options. */
    public static Candidates defaults(Corpus corpus) {
        return new Candidates(DefaultSettings.candidates(corpus, Optional.empty()), true);
    }

    /** Returns the candidates that the options name, or else the defaults. */
    public static Candidates of(Corpus corpus, TrainingOptions options) {
        if (!options.hasDefaultMethod()) {
            return new Candidates(named(options, TrainerSpec.USUAL, Candidate.defaultRecipeName(corpus)), false);
        }
        return new Candidates(
                options.encoder()
                        .map(encoder -> EncoderCandidates.of(corpus, encoder))
                        .orElseGet(() -> DefaultSettings.candidates(corpus, options.vectors())),
                true);
    }

    /** Lists the candidates for multi-label data. */
    public static List<Candidate> of(MultiLabelCorpus corpus, TrainingOptions options) {
        Optional<SentenceEncoder> encoder = options.encoder();
        if (options.hasDefaultMethod() && encoder.isPresent()) {
            return EncoderCandidates.of(corpus, encoder.get());
        }
        if (options.hasDefaultMethod() && options.vectors().isEmpty()) {
            return DefaultSettings.candidates(corpus);
        }
        return named(options, DefaultSettings.MULTI_LABEL_TRAINER, "words");
    }

    /** Combines each named recipe with each named trainer. A default stands in if the options name none. */
    private static List<Candidate> named(TrainingOptions options, TrainerSpec defaultTrainer, String defaultRecipe) {
        List<TrainerSpec> trainers = options.trainers().isEmpty() ? List.of(defaultTrainer) : options.trainers();
        List<NamedRecipe> recipes = options.recipes().isEmpty()
                ? List.of(new NamedRecipe(
                        defaultRecipe, Recipe.named(defaultRecipe).orElseThrow()))
                : options.recipes();
        List<Candidate> all = new ArrayList<>();
        for (NamedRecipe recipe : recipes) {
            trainers.forEach(trainer -> all.add(withVectors(trainer, recipe, options.vectors())));
        }
        return all;
    }

    private static Candidate withVectors(TrainerSpec trainer, NamedRecipe given, Optional<VectorTable> vectors) {
        String name = given.name();
        boolean isBuiltIn = Recipe.named(name).isPresent();
        if (vectors.isEmpty() && !(isBuiltIn && name.endsWith(Recipe.WITH_VECTORS))) {
            return new Candidate(trainer, given.recipe(), name);
        }
        boolean signed = !(trainer instanceof TrainerSpec.NaiveBayes);
        Recipe recipe = given.recipe().withVectors(vectors.orElseGet(VectorTable::builtIn), signed);
        String suffix = recipe.encoder().isPresent() ? EncoderCandidates.WITH_ENCODER : Recipe.WITH_VECTORS;
        return new Candidate(trainer, recipe, isBuiltIn ? name.replace(Recipe.WITH_VECTORS, "") + suffix : name);
    }

    /** Cross-validates the candidates, unless there is only one. Progress leaves one step for the final run, and gets no folds. */
    public Selected select(Corpus corpus, Supplier<Split> split, TrainingOptions options, Progress progress) {
        if (all.size() == 1) {
            return new Selected(all.get(0), LinearTraining.of(corpus, split, all.get(0), options), Optional.empty());
        }
        progress.step("trying 1 of " + all.size(), 0, all.size() + 1);
        LinearTraining latest = LinearTraining.of(corpus, split, all.get(0), options)
                .validated(progress.readsFoldModels(), any -> false);
        List<Prediction> first = latest.uncalibrated();
        List<Choice.Tried> tried = new ArrayList<>(List.of(scored(all.get(0), latest)));
        LinearTraining ofBest = latest;
        int best = 0;
        for (int i = 1; i < all.size(); i++) {
            progress.step("trying " + (i + 1) + " of " + all.size(), i, all.size() + 1);
            latest = latest.with(all.get(i))
                    .validated(progress.readsFoldModels(), sofar -> prefersFirst && hasLost(sofar, first));
            Choice.Tried own = scored(all.get(i), latest);
            tried.add(own);
            if (!own.isDropped()
                    && own.accuracy() > tried.get(best).accuracy()
                    && lead(latest.uncalibrated(), first) > (prefersFirst ? CLEAR_LEAD : 0)) {
                best = i;
                ofBest = latest;
            }
        }
        return new Selected(all.get(best), ofBest, Optional.of(new Choice(tried, all.get(best))));
    }

    private static Choice.Tried scored(Candidate candidate, LinearTraining training) {
        Scores scores = Scores.of(
                training.corpus().labels(),
                training.uncalibrated(),
                training.options().seed(),
                Intervals.NONE);
        int folds = training.fitted().size();
        return new Choice.Tried(
                candidate,
                scores.accuracy(),
                scores.macroF1(),
                folds,
                folds < training.split().folds());
    }

    /** Returns whether a candidate is unlikely to lead clearly on all rows, given its predictions for the first ones. */
    static boolean hasLost(List<Prediction> some, List<Prediction> first) {
        return some.size() >= MIN_ROWS_TO_DROP
                && isUnlikely(CLEAR_LEAD, lead(some, first), (double) some.size() / first.size());
    }

    /**
     * Returns whether a candidate has less than a 5% chance of a required lead on all rows. Leads are in standard errors. If
     * it leads by z on the fraction t of the rows, its final lead is normal with the mean z / sqrt(t) and the variance
     * (1 - t) / t.
     */
    static boolean isUnlikely(double required, double lead, double fraction) {
        return lead < required * Math.sqrt(fraction) - UNLIKELY * Math.sqrt(1 - fraction);
    }

    /** Returns McNemar's statistic, in standard errors, on the rows of {@code one} that exactly one candidate classifies correctly. */
    private static double lead(List<Prediction> one, List<Prediction> other) {
        int wins = 0;
        int losses = 0;
        for (int i = 0; i < one.size(); i++) {
            wins += other.get(i).isWrong() && !one.get(i).isWrong() ? 1 : 0;
            losses += one.get(i).isWrong() && !other.get(i).isWrong() ? 1 : 0;
        }
        return (wins - losses) / Math.sqrt(Math.max(1, wins + losses));
    }
}

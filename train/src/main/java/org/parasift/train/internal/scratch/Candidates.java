package org.parasift.train.internal.scratch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.MultiLabelScores;
import org.parasift.train.eval.Prediction;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.data.ColumnFeatures;
import org.parasift.train.internal.options.Candidate;
import org.parasift.train.internal.options.NamedRecipe;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.options.TrainingOptions;
import org.parasift.train.internal.result.Choice;
import org.parasift.train.internal.tuning.CleaningLabels;

/**
 * Lists the settings of a run from scratch, and selects one by cross-validation. A run on single texts without options has only
 * one. There are more if the user names several trainers or recipes or an encoder, or if the rows may have a layout.
 *
 * @param preferred the most accurate of these is selected, or the first in a tie
 * @param challengers these replace it only if they are clearly more accurate
 */
public record Candidates(List<Candidate> preferred, List<Candidate> challengers) {

    /** The standard errors by which a challenger must lead. */
    private static final double CLEAR_LEAD = 1.5;

    public Candidates {
        preferred = List.copyOf(preferred);
        challengers = List.copyOf(challengers);
    }

    /** The settings to train with, their cross-validation, and the scores of all that were tried. */
    public record Selected(Candidate best, LinearTraining training, Choice choice) {}

    /** Returns the candidates that the options name, or else the defaults. */
    public static Candidates of(Corpus corpus, TrainingOptions options) {
        if (!options.hasDefaultMethod()) {
            return named(corpus, options);
        }
        Optional<SentenceEncoder> encoder = options.encoder();
        if (encoder.isEmpty()) {
            return defaults(corpus, options.vectors());
        }
        List<Candidate> all = new ArrayList<>(EncoderCandidates.of(corpus, encoder.get(), 1));
        all.addAll(defaults(corpus, Optional.empty()).all());
        return new Candidates(all.subList(0, 1), all.subList(1, all.size()));
    }

    /** Rows that name their article are single texts, unless the features of their layout win. */
    public static Candidates defaults(Corpus corpus, Optional<VectorTable> vectors) {
        Candidate ofTexts = DefaultSettings.forTexts(corpus, vectors);
        if (corpus.standalone()) {
            return new Candidates(List.of(ofTexts), List.of());
        }
        Candidate withLayout = DefaultSettings.withLayout(corpus, vectors);
        return CleaningLabels.areStandard(corpus)
                ? new Candidates(List.of(withLayout, ofTexts), List.of())
                : new Candidates(List.of(ofTexts), List.of(withLayout));
    }

    private static Candidates named(Corpus corpus, TrainingOptions options) {
        TrainerSpec usual = DefaultSettings.forTexts(corpus, Optional.empty()).trainer();
        List<Candidate> ofTexts = named(corpus, options, usual, "texts");
        if (corpus.standalone() || !options.recipes().isEmpty()) {
            return new Candidates(ofTexts, List.of());
        }
        List<Candidate> withLayout = named(corpus, options, usual, "articles");
        return CleaningLabels.areStandard(corpus)
                ? new Candidates(withLayout, List.of())
                : new Candidates(ofTexts, withLayout);
    }

    /** Lists the candidates for multi-label data. */
    public static List<Candidate> of(MultiLabelCorpus corpus, TrainingOptions options) {
        Optional<SentenceEncoder> encoder = options.encoder();
        Candidate usual = DefaultSettings.forTexts(
                corpus.texts(), corpus.labels().size(), encoder.isPresent() ? Optional.empty() : options.vectors());
        if (!options.hasDefaultMethod()) {
            return named(corpus.texts(), options, usual.trainer(), "words");
        }
        List<Candidate> all = new ArrayList<>();
        encoder.ifPresent(own -> all.addAll(
                EncoderCandidates.of(corpus.texts(), own, corpus.labels().size())));
        all.add(usual);
        return all;
    }

    /** Returns these candidates with the feature columns in their recipes. */
    public Candidates with(ColumnFeatures columns) {
        UnaryOperator<Candidate> extended =
                own -> new Candidate(own.trainer(), columns.addTo(own.recipe()), own.name());
        return new Candidates(
                preferred.stream().map(extended).toList(),
                challengers.stream().map(extended).toList());
    }

    public List<Candidate> all() {
        return Stream.concat(preferred.stream(), challengers.stream()).toList();
    }

    /** Combines each named recipe with each named trainer. A default stands in if the options name none. */
    private static List<Candidate> named(
            Corpus corpus, TrainingOptions options, TrainerSpec defaultTrainer, String defaultRecipe) {
        List<TrainerSpec> trainers = options.trainers().isEmpty() ? List.of(defaultTrainer) : options.trainers();
        List<NamedRecipe> recipes = options.recipes().isEmpty()
                ? List.of(new NamedRecipe(
                        defaultRecipe, Recipe.named(defaultRecipe).orElseThrow()))
                : options.recipes();
        List<Candidate> all = new ArrayList<>();
        for (NamedRecipe given : recipes) {
            NamedRecipe recipe = options.encoder().isPresent() ? given : DefaultSettings.sizedFor(corpus, given);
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

    /** Cross-validates the candidates. Progress gets no folds. */
    public Selected select(Corpus corpus, Supplier<Split> split, TrainingOptions options, Progress progress) {
        List<Candidate> all = all();
        LinearTraining latest = LinearTraining.of(corpus, split, all.getFirst(), options, begin(0, progress));
        List<Choice.Tried> tried = new ArrayList<>(List.of(scored(all.getFirst(), latest)));
        LinearTraining ofBest = latest;
        LinearTraining ofPreferred = latest;
        int best = 0;
        for (int i = 1; i < all.size(); i++) {
            latest = latest.with(all.get(i), begin(i, progress));
            tried.add(scored(all.get(i), latest));
            boolean isPreferred = i < preferred.size();
            if (tried.get(i).accuracy() > tried.get(best).accuracy()
                    && (isPreferred || lead(latest.uncalibrated(), ofPreferred.uncalibrated()) > CLEAR_LEAD)) {
                best = i;
                ofBest = latest;
                ofPreferred = isPreferred ? latest : ofPreferred;
            }
        }
        return new Selected(all.get(best), ofBest, new Choice(tried, all.get(best)));
    }

    /** Announces a candidate, and returns its part of the progress. */
    private Progress begin(int index, Progress progress) {
        int count = preferred.size() + challengers.size();
        progress.step(count == 1 ? "cross-validating" : "trying " + (index + 1) + " of " + count, index, count);
        return progress.part(index, index + 1, count);
    }

    /** Reads only the predicted labels, as sets of one, which is far cheaper than all scores. */
    private static Choice.Tried scored(Candidate candidate, LinearTraining training) {
        List<Prediction> rows = training.uncalibrated();
        MultiLabelScores scores = MultiLabelScores.of(
                rows.stream().map(row -> List.of(row.example().label())).toList(),
                rows.stream().map(row -> List.of(row.label())).toList());
        return new Choice.Tried(
                candidate,
                scores.subsetAccuracy(),
                scores.macroF1(),
                training.split().folds());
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

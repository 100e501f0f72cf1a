package org.parasift.train.internal.options;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.calibration.CalibrationMethod;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.fit.ExtractedRows;
import org.parasift.train.internal.tuning.LabelOptions;

/**
 * All options of a training run. Immutable; {@link Builder} has the defaults.
 *
 * @param labels the labels that cleaning removes, and whether label thresholds may be selected
 * @param bySite whether the folds hold out whole sites instead of articles
 * @param anyway whether to train on labels that look like ids, and to accept a model despite an objection
 * @param start supplies the model to fine-tune; other routes do not call it
 * @param fineTuningOption the name of a given option that applies only to fine-tuning
 * @param scratchOption the name of a given option that rules out fine-tuning, as all the following ones do
 * @param trainers the trainers to compare; each is tried with each recipe
 * @param vectors pretrained word vectors, or those of a sentence encoder that is fitted to the texts
 * @param maxFeatures if above 0, only this many highest-weighted features are kept, with 8-bit weights
 * @param tribuoFormat whether a Tribuo trainer's model stays in Tribuo's format even if it could be exported
 */
public record TrainingOptions(
        LabelOptions labels,
        long seed,
        boolean bySite,
        boolean anyway,
        Supplier<StartingModel> start,
        Optional<String> fineTuningOption,
        Optional<String> scratchOption,
        List<TrainerSpec> trainers,
        List<NamedRecipe> recipes,
        Optional<VectorTable> vectors,
        int maxFeatures,
        CalibrationMethod calibration,
        boolean tribuoFormat) {
    public TrainingOptions {
        trainers = List.copyOf(trainers);
        recipes = List.copyOf(recipes);
    }

    public static Builder builder() {
        return new Builder();
    }

    /** Returns whether the trainer and the recipe are left to Parasift. */
    public boolean hasDefaultMethod() {
        return trainers.isEmpty() && recipes.isEmpty();
    }

    /** Returns the sentence encoder, if the vectors are those of one. */
    public Optional<SentenceEncoder> encoder() {
        return vectors.flatMap(VectorTable::encoder);
    }

    /** Returns whether a Tribuo trainer's model cannot be exported, or is wanted in Tribuo's format. */
    public boolean staysInTribuoFormat() {
        return trainers.stream()
                .anyMatch(trainer ->
                        trainer instanceof TrainerSpec.Tribuo && (tribuoFormat || !ExtractedRows.canExport(trainer)));
    }

    /** Returns the cross-validation folds. */
    public Split split(Corpus corpus) {
        if (bySite && corpus.examples().stream().allMatch(row -> row.site().isEmpty())) {
            throw CorpusChecks.invalid(
                    corpus,
                    Problem.of("no article has a site")
                            .expecting(Phrase.of("a site column, which ")
                                    .plus(Phrase.of(Setting.HELD_OUT, "site"))
                                    .plus(" requires")));
        }
        return bySite ? Split.bySite(corpus, seed) : Split.of(corpus, seed);
    }

    /**
     * Returns additional folds by site, which estimate the performance on other sites. There are none unless the data has
     * articles from several sites, and {@link #split} holds out articles.
     */
    public Optional<Split> siteSplit(Corpus corpus) {
        if (bySite
                || corpus.standalone()
                || corpus.counted().stream().allMatch(row -> row.site().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(Split.bySite(corpus, seed)).filter(split -> split.folds() > 1);
    }

    /** Collects options. Each method sets the component of its name. Not thread-safe. */
    public static final class Builder {
        private LabelOptions labels = LabelOptions.DEFAULT;
        private long seed = 1;
        private boolean bySite;
        private boolean anyway;
        private Supplier<StartingModel> start = StartingModel::builtIn;
        private Optional<String> fineTuningOption = Optional.empty();
        private Optional<String> scratchOption = Optional.empty();
        private final List<TrainerSpec> trainers = new ArrayList<>();
        private final List<NamedRecipe> recipes = new ArrayList<>();
        private Optional<VectorTable> vectors = Optional.empty();
        private int maxFeatures;
        private CalibrationMethod calibration = CalibrationMethod.AUTO;
        private boolean tribuoFormat;

        private Builder() {}

        public Builder labels(LabelOptions labels) {
            this.labels = labels;
            return this;
        }

        public Builder seed(long seed) {
            this.seed = seed;
            return this;
        }

        public Builder bySite(boolean bySite) {
            this.bySite = bySite;
            return this;
        }

        public Builder anyway(boolean anyway) {
            this.anyway = anyway;
            return this;
        }

        public Builder start(Supplier<StartingModel> start) {
            this.start = start;
            return this;
        }

        public Builder fineTuningOption(String name) {
            fineTuningOption = Optional.of(name);
            return this;
        }

        /** Only the first such option is named in messages. */
        public Builder scratchOption(String name) {
            scratchOption = scratchOption.or(() -> Optional.of(name));
            return this;
        }

        public Builder addTrainer(TrainerSpec trainer) {
            trainers.add(trainer);
            return this;
        }

        public Builder addRecipe(NamedRecipe recipe) {
            recipes.add(recipe);
            return this;
        }

        public Builder vectors(VectorTable table) {
            vectors = Optional.of(table);
            return this;
        }

        public Builder maxFeatures(int maxFeatures) {
            this.maxFeatures = maxFeatures;
            return this;
        }

        public Builder calibration(CalibrationMethod calibration) {
            this.calibration = calibration;
            return this;
        }

        public Builder tribuoFormat(boolean tribuoFormat) {
            this.tribuoFormat = tribuoFormat;
            return this;
        }

        public TrainingOptions build() {
            return new TrainingOptions(
                    labels,
                    seed,
                    bySite,
                    anyway,
                    start,
                    fineTuningOption,
                    scratchOption,
                    trainers,
                    recipes,
                    vectors,
                    maxFeatures,
                    calibration,
                    tribuoFormat);
        }
    }
}

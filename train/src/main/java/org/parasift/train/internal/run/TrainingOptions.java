package org.parasift.train.internal.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.features.internal.recipe.FeatureRecipe;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.text.Article;
import org.parasift.train.CalibrationMethod;
import org.parasift.train.TrainRun;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.fit.TrainerSpec;

/** Holds all options of a training run, with their defaults. Mutable, and owned by one {@code Training}. */
public final class TrainingOptions {
    /** A recipe, and its name in the output. */
    public record NamedRecipe(String name, FeatureRecipe recipe) {}

    /** A model to fine-tune, its name in the output, and the articles that were in view while it was developed. */
    public record Start(Model model, String name, List<Article> development) {}

    /** The columns that the data was read from, which the model remembers. */
    public CsvColumns columns = CsvColumns.USUAL;

    /** The labels that cleaning removes. */
    public List<String> dropLabels = List.of();

    /** Whether to select no label thresholds. */
    public boolean mostProbable;

    /** Whether the folds hold out whole sites. */
    public boolean bySite;

    public long seed = 1;

    /** Whether to train on labels that look like ids, and to accept a model despite an objection. */
    public boolean anyway;

    public TrainRun.Progress progress = (what, done, of) -> {};

    /** Supplies the model to fine-tune. Other routes do not call it. */
    public Supplier<Start> base = () -> new Start(ParagraphClassifier.builtIn().model(), "built-in", List.of());

    /** The name of an option that was given and that applies only to fine-tuning. */
    public Optional<String> fineTuningOption = Optional.empty();

    /** The name of an option that was given and that rules out fine-tuning, as all the following ones do. */
    public Optional<String> scratchOption = Optional.empty();

    /** The trainers to compare; each is tried with each recipe. */
    public final List<TrainerSpec> trainers = new ArrayList<>();

    public final List<NamedRecipe> recipes = new ArrayList<>();

    /** Pretrained word vectors, or those of a sentence encoder that is fitted to the texts. */
    public Optional<VectorTable> vectors = Optional.empty();

    /** If above 0, only this many highest-weighted features are kept. */
    public int maxFeatures;

    public CalibrationMethod calibration = CalibrationMethod.AUTO;

    /** Whether a Tribuo trainer's model stays in Tribuo's format even if it could be exported. */
    public boolean tribuoFormat;

    /** Returns whether the trainer and the recipe are left to Parasift. */
    public boolean hasDefaultMethod() {
        return trainers.isEmpty() && recipes.isEmpty();
    }
}

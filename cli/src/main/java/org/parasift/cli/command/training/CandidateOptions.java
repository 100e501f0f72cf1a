package org.parasift.cli.command.training;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.VectorTable;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.train.Choice;
import org.parasift.train.DefaultSettings;
import org.parasift.train.MultiLabelRun;
import org.parasift.train.Recipes;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.MultiLabelCorpus;
import org.parasift.train.fit.TrainerConfig;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.encoder.EncoderCandidates;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that select the trainers and feature recipes to compare. */
final class CandidateOptions {
    @Option(
            names = "--trainer",
            paramLabel = "TRAINER",
            converter = Trainer.class,
            description = "Train from scratch with logistic, liblinear or naive-bayes. Put settings in parentheses:"
                    + " 'logistic(epochs=5)'. List several values, 'liblinear(cost=0.3|1|3)', or repeat the option to"
                    + " select the best by cross-validation.")
    private List<Trainers> trainers = List.of();

    @Option(
            names = "--trainer-config",
            paramLabel = "FILE",
            converter = Config.class,
            description = "Train from scratch with the Tribuo trainer in an OLCUT configuration (.xml or .json). Linear"
                    + " and XGBoost models are exported to .psm; others are saved as NAME.tribuo. The file"
                    + " instantiates classes, so use only one that you trust. Repeatable.")
    private List<TrainerSpec> configured = List.of();

    @Option(
            names = "--recipe",
            paramLabel = "RECIPE",
            converter = Recipe.class,
            description =
                    "Features to extract: articles, texts or words, each optionally with +vectors, or a recipe"
                            + " file (default: chosen from the data). Repeat the option to select the best by cross-validation.")
    private List<NamedRecipe> recipes = List.of();

    /** Returns the settings to compare on some data: those that the options name, or else the defaults. */
    List<Choice.Candidate> all(Corpus corpus, Optional<VectorTable> vectors) {
        Optional<SentenceEncoder> encoder = vectors.flatMap(VectorTable::encoder);
        if (isDefault() && encoder.isPresent()) {
            return EncoderCandidates.of(corpus, encoder.get());
        }
        if (isDefault()) {
            return DefaultSettings.candidates(corpus, vectors);
        }
        return resolved(TrainerSpec.USUAL, corpus.plain() ? "texts" : "articles", vectors);
    }

    /** Returns the settings to compare on multi-label data. */
    List<Choice.Candidate> all(MultiLabelCorpus corpus, Optional<VectorTable> vectors) {
        Optional<SentenceEncoder> encoder = vectors.flatMap(VectorTable::encoder);
        if (isDefault() && encoder.isPresent()) {
            return EncoderCandidates.of(corpus, encoder.get());
        }
        if (isDefault() && vectors.isEmpty()) {
            return MultiLabelRun.defaultCandidates(corpus);
        }
        return resolved(MultiLabelRun.TRAINER, "words", vectors);
    }

    /** Returns the named settings, completed with a default trainer, a default recipe and any vectors. */
    private List<Choice.Candidate> resolved(TrainerSpec usualTrainer, String usual, Optional<VectorTable> vectors) {
        List<Choice.Candidate> all = new ArrayList<>();
        for (Choice.Candidate candidate : named(usualTrainer)) {
            FeatureRecipe recipe =
                    candidate.recipe().orElseGet(() -> Recipes.named(usual).orElseThrow());
            String name = candidate.recipe().isPresent() ? candidate.name() : usual;
            boolean named = Recipes.named(name).isPresent();
            if (vectors.isPresent() || (named && name.endsWith(Recipes.WITH_VECTORS))) {
                boolean signed = !(candidate.trainer() instanceof TrainerSpec.NaiveBayes);
                recipe = Recipes.withVectors(recipe, vectors.orElseGet(VectorTable::builtIn), signed);
                String suffix = recipe.encoder().isPresent() ? EncoderCandidates.WITH_ENCODER : Recipes.WITH_VECTORS;
                name = named ? name.replace(Recipes.WITH_VECTORS, "") + suffix : name;
            }
            all.add(new Choice.Candidate(candidate.trainer(), Optional.of(recipe), name));
        }
        return all;
    }

    /** Returns whether the user named no trainer and no recipe. */
    boolean isDefault() {
        return trainers.isEmpty() && configured.isEmpty() && recipes.isEmpty();
    }

    /** Returns every combination of a named trainer and a named recipe. */
    List<Choice.Candidate> all() {
        return named(TrainerSpec.USUAL);
    }

    private List<Choice.Candidate> named(TrainerSpec usualTrainer) {
        List<TrainerSpec> named = Stream.concat(
                        trainers.stream().flatMap(some -> some.all().stream()), configured.stream())
                .toList();
        List<TrainerSpec> specs = named.isEmpty() ? List.of(usualTrainer) : named;
        return (recipes.isEmpty() ? List.of(new NamedRecipe("", Optional.empty())) : recipes)
                .stream()
                        .flatMap(recipe -> specs.stream()
                                .map(trainer -> new Choice.Candidate(trainer, recipe.recipe(), recipe.name())))
                        .toList();
    }

    static final class Config implements ITypeConverter<TrainerSpec> {
        @Override
        public TrainerSpec convert(String value) {
            try {
                return new TrainerSpec.Configured(TrainerConfig.read(Path.of(value)));
            } catch (InputException | InvalidPathException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }

    /** All combinations of one {@code --trainer}. */
    record Trainers(List<TrainerSpec> all) {}

    static final class Trainer implements ITypeConverter<Trainers> {
        @Override
        public Trainers convert(String value) {
            try {
                return new Trainers(TrainerSpec.parseAll(value));
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }

    /** A recipe and its name on the command line. */
    record NamedRecipe(String name, Optional<FeatureRecipe> recipe) {}

    static final class Recipe implements ITypeConverter<NamedRecipe> {
        @Override
        public NamedRecipe convert(String value) {
            try {
                Optional<FeatureRecipe> named = Recipes.named(value);
                return new NamedRecipe(
                        value,
                        named.isPresent() ? named : Optional.of(FeatureRecipe.parse(Files.readString(Path.of(value)))));
            } catch (IOException e) {
                throw new TypeConversionException("recipe '" + value + "' (expected articles, texts, words or a file)");
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(value + ": " + e.getMessage());
            }
        }
    }
}

package org.parasift.cli.command.training;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.train.corpus.InputException;
import org.parasift.train.fit.TrainerConfig;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.options.NamedRecipe;
import org.parasift.train.internal.options.TrainingOptions;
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
            converter = RecipeConverter.class,
            description = "Features to extract: articles, texts or words, each optionally with +vectors, a recipe"
                    + " file, or its lines separated by ';' (default: chosen from the data)."
                    + " Repeat the option to select the best by cross-validation.")
    private List<NamedRecipe> recipes = List.of();

    /** Passes the named trainers and recipes on. */
    void addTo(TrainingOptions.Builder options) {
        trainers.forEach(some -> some.all().forEach(options::addTrainer));
        configured.forEach(options::addTrainer);
        recipes.forEach(options::addRecipe);
    }

    static final class Config implements ITypeConverter<TrainerSpec> {
        @Override
        public TrainerSpec convert(String value) {
            try {
                return new TrainerSpec.Tribuo(TrainerConfig.read(Path.of(value)));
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

    static final class RecipeConverter implements ITypeConverter<NamedRecipe> {
        @Override
        public NamedRecipe convert(String value) {
            try {
                Optional<Recipe> named = Recipe.named(value);
                return new NamedRecipe(value.replace("\n", "; "), named.isPresent() ? named.get() : read(value));
            } catch (IOException e) {
                throw new TypeConversionException("recipe '" + value + "' (expected articles, texts, words or a file)");
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(value + ": " + e.getMessage());
            }
        }

        private static Recipe read(String value) throws IOException {
            boolean isInline = (value.contains(";") || value.contains("\n")) && !new File(value).exists();
            Recipe recipe = Recipe.parse(isInline ? value : Files.readString(Path.of(value)));
            recipe.compile(); // refuses the families of tree models, whose learned data this option cannot supply
            return recipe;
        }
    }
}

package org.parasift.cli.command.training;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.parasift.features.FeatureRecipe;
import org.parasift.train.Choice;
import org.parasift.train.TrainRun;
import org.parasift.train.corpus.InputException;
import org.parasift.train.fit.TrainerConfig;
import org.parasift.train.fit.TrainerSpec;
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
            description = "Features to extract: articles, texts, or a recipe file (default: chosen from the data)."
                    + " Repeat the option to select the best by cross-validation.")
    private List<NamedRecipe> recipes = List.of();

    /** Returns every combination of a trainer and a recipe. */
    List<Choice.Candidate> all() {
        List<TrainerSpec> named = Stream.concat(
                        trainers.stream().flatMap(some -> some.all().stream()), configured.stream())
                .toList();
        List<TrainerSpec> specs = named.isEmpty() ? List.of(TrainerSpec.USUAL) : named;
        return (recipes.isEmpty() ? List.of(new NamedRecipe("usual", Optional.empty())) : recipes)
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
                FeatureRecipe recipe =
                        switch (value) {
                            case "articles" -> TrainRun.usualRecipe(false);
                            case "texts" -> TrainRun.usualRecipe(true);
                            default -> FeatureRecipe.parse(Files.readString(Path.of(value), StandardCharsets.UTF_8));
                        };
                return new NamedRecipe(value, Optional.of(recipe));
            } catch (IOException e) {
                throw new TypeConversionException("recipe '" + value + "' (expected articles, texts or a file)");
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(value + ": " + e.getMessage());
            }
        }
    }
}

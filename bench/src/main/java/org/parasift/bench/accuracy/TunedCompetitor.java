package org.parasift.bench.accuracy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.parasift.bench.process.Competitor;
import org.parasift.bench.process.Competitor.Inputs;
import org.parasift.bench.process.ProcessRun;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;

/** A {@link Competitor} whose accuracy is measured; it may choose its settings, but on training rows only. */
public sealed interface TunedCompetitor {
    /** Returns the display name. */
    String name();

    /** Trains and tests. The first result is the full model; any others are derived from it. */
    List<Result> run(TextDataset texts, Path folder, Consumer<String> say) throws IOException;

    /**
     * The accuracy of a model.
     *
     * @param settings the training settings
     * @param chosen how the settings were selected
     * @param right the number of correctly classified test rows
     * @param cpuSeconds the CPU time of training, including selection
     * @param modelBytes the size of the model file
     */
    record Result(String who, String settings, String chosen, int right, double cpuSeconds, long modelBytes) {}

    /**
     * {@code parasift train} with the settings of a grid, as {@code --trainer} takes it, and smaller models of the same
     * weights, with as many features as {@code compact} says.
     */
    record Parasift(Path launcher, String grid, List<Integer> compact) implements TunedCompetitor {
        @Override
        public String name() {
            return "Parasift";
        }

        @Override
        public List<Result> run(TextDataset texts, Path folder, Consumer<String> say) throws IOException {
            say.accept(texts.name() + ": parasift train --trainer " + grid);
            Competitor program = Competitor.parasift(launcher, Optional.of(grid), 1);
            Inputs inputs = new Inputs(folder, texts.trainFile(), texts.trainFile(), folder);
            ProcessRun run = ProcessRun.of(program.train().apply(inputs), folder.resolve("printed"));
            Path file = program.model(inputs);
            Model model = ModelFile.read(file);
            List<Example> test = texts.test().counted();
            String settings = model.manifest().getOrDefault("trainer", "");
            List<Result> results = new ArrayList<>();
            results.add(new Result(
                    name(),
                    settings + "; " + model.manifest().getOrDefault("calibration", ""),
                    grid + " by cross-validation on the training rows",
                    right(model, test),
                    run.cpuSeconds(),
                    Files.size(file)));
            for (int features : compact) {
                Path smallFile = folder.resolve("compact.psm");
                Model small = FeatureWeights.of(model).compact(features);
                ModelFile.write(small, smallFile);
                String who = name() + " --compact " + features;
                results.add(new Result(
                        who, "as above", "fixed", right(small, test), run.cpuSeconds(), Files.size(smallFile)));
            }
            return results;
        }

        public static int right(Model model, List<Example> rows) {
            ParagraphClassifier classifier = ParagraphClassifier.of(model);
            return (int) rows.parallelStream()
                    .filter(row -> classifier.classifyText(row.text()).label().equals(row.label()))
                    .count();
        }
    }

    /**
     * An external baseline. Each setting is validated on a fifth of the training rows, and the best is trained on all.
     *
     * @param program creates the program with the given options
     * @param grid the settings, each with space-separated options; empty for the program's defaults
     */
    record Peer(String name, Function<List<String>, Competitor> program, Preprocessing form, List<String> grid)
            implements TunedCompetitor {
        /** A program's correct predictions, training time and model size. */
        private record Answers(int right, double cpuSeconds, long modelBytes) {}

        @Override
        public List<Result> run(TextDataset texts, Path folder, Consumer<String> say) throws IOException {
            String best = grid.get(0);
            double seconds = 0;
            if (grid.size() > 1) {
                Split split = texts.fifths();
                int most = -1;
                for (String settings : grid) {
                    Answers answers = ask(settings, folder, split.train(0), split.test(0));
                    seconds += answers.cpuSeconds;
                    double accuracy = (double) answers.right / split.test(0).size();
                    say.accept(String.format(
                            Locale.ROOT,
                            "%s: %s %s: validation accuracy %.4f",
                            texts.name(),
                            name,
                            settings,
                            accuracy));
                    if (answers.right > most) {
                        most = answers.right;
                        best = settings;
                    }
                }
            }
            Answers answers =
                    ask(best, folder, texts.train().counted(), texts.test().counted());
            return List.of(new Result(
                    name,
                    (best.isEmpty() ? "defaults" : best) + "; " + form.description(),
                    grid.size() > 1 ? grid.size() + " settings, validated on a fifth of the training rows" : "none",
                    answers.right,
                    seconds + answers.cpuSeconds,
                    answers.modelBytes));
        }

        /** Trains on some rows and tests on others. */
        private Answers ask(String settings, Path folder, List<Example> train, List<Example> asked) throws IOException {
            Competitor set = program.apply(settings.isEmpty() ? List.of() : List.of(settings.split(" ", -1)));
            Inputs inputs = Inputs.write(folder, TextDataset.forTraining(train, form::of));
            Files.write(
                    inputs.texts(),
                    asked.stream().map(Example::text).map(form::of).toList());
            Path printed = folder.resolve("printed");
            double seconds = ProcessRun.of(set.train().apply(inputs), printed).cpuSeconds();
            ProcessRun.of(set.predict().apply(inputs), printed);
            int right = set.right(
                    printed,
                    asked.stream().map(row -> Competitor.oneWord(row.label())).toList());
            return new Answers(right, seconds, Files.size(set.model(inputs)));
        }
    }
}

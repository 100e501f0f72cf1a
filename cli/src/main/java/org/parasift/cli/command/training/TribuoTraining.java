package org.parasift.cli.command.training;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.parasift.cli.command.ExitCode;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.DataOptions;
import org.parasift.cli.output.Figures;
import org.parasift.cli.output.ProgressBar;
import org.parasift.cli.output.ScoreTable;
import org.parasift.features.FeatureRecipe;
import org.parasift.train.CalibrationMethod;
import org.parasift.train.Choice;
import org.parasift.train.Recipes;
import org.parasift.train.TrainRun;
import org.parasift.train.TribuoRun;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.fit.ExtractedRows;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.tribuo.CorpusDataSource;

/** Implements {@code train} for models that are saved in Tribuo's format. */
final class TribuoTraining {
    private static final String SUFFIX = ".tribuo";

    private TribuoTraining() {}

    /** Returns whether a configured trainer cannot be exported, or the name of the output asks for Tribuo's format. */
    static boolean applies(List<Choice.Candidate> candidates, Path output) {
        return candidates.stream()
                .map(Choice.Candidate::trainer)
                .anyMatch(trainer -> trainer instanceof TrainerSpec.Configured
                        && (output.toString().endsWith(SUFFIX) || !ExtractedRows.canExport(trainer)));
    }

    /** Trains and saves the model, and returns the exit code. */
    static int run(
            BaseCommand command,
            DataOptions data,
            VectorsOption vectors,
            List<Choice.Candidate> candidates,
            TrainRun.Settings given)
            throws IOException {
        String conflict = "a model saved in Tribuo's format does not support ";
        command.check(candidates.size() == 1, conflict + "comparing several trainers or recipes in one run");
        command.check(given.mostFeatures() == 0, conflict + "--compact");
        command.check(command.spec.findOption("--report").getValue() == null, conflict + "--report");
        command.check(!command.spec.findOption("--output").stringValues().contains("-"), conflict + "-o -");
        command.check(
                given.calibration() == CalibrationMethod.AUTO || given.calibration() == CalibrationMethod.NONE,
                conflict + "--calibration");
        Path output = given.output();
        String name = String.valueOf(output.getFileName());
        if (name.endsWith(".psm")) {
            output = output.resolveSibling(name.substring(0, name.length() - ".psm".length()) + SUFFIX);
            String replaced = command.guard.conflict(output).orElse("");
            command.check(replaced.isEmpty(), output + " would overwrite " + replaced + " (choose another name)");
        }
        Corpus corpus = data.read(command.console, given.data());
        Optional<FeatureRecipe> recipe = vectors.read(command.console)
                .map(table -> Recipes.withVectors(
                        given.recipe().orElseGet(() -> CorpusDataSource.defaultRecipe(corpus)), table, true))
                .or(given::recipe);
        TrainRun.Settings settings = new TrainRun.Settings(
                given.data(),
                given.columns(),
                given.lenient(),
                recipe,
                given.trainer(),
                given.seed(),
                given.bySite(),
                0,
                CalibrationMethod.NONE,
                output);
        TribuoRun.Result result;
        try (ProgressBar progress = new ProgressBar(command.console, false)) {
            result = TribuoRun.run(corpus, settings, (what, done, of) -> progress.step((double) done / of, what));
        }
        command.console.describe(summary(corpus, settings, result), false);
        return ExitCode.DONE;
    }

    private static String summary(Corpus corpus, TrainRun.Settings settings, TribuoRun.Result result) {
        StringBuilder text = new StringBuilder("data      " + settings.data() + ": "
                + Figures.count(corpus.counted().size(), corpus.plain() ? "text" : "paragraph") + "; labels "
                + String.join(", ", corpus.labels()) + "\n"
                + "trainer   " + settings.trainer() + "\n"
                + "held out  by " + result.split().name() + ": "
                + Figures.count(result.split().groups(), "group") + ", "
                + Figures.count(result.split().folds(), "fold") + "\n\n"
                + ScoreTable.of(result.evaluation()) + "\n");
        result.warnings().forEach(warning -> text.append("warning   " + warning + "\n"));
        List<Path> files = result.files();
        return text + "wrote     " + files.get(0) + "\n          " + files.get(1) + "\n          " + files.get(2) + "\n"
                + "note      This model is in Tribuo's protobuf format: load it with Model.deserializeFromFile.\n"
                + "          The option -m needs a .psm file, which only linear and XGBoost trainers export.\n";
    }
}

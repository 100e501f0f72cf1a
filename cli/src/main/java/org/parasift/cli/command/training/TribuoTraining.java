package org.parasift.cli.command.training;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.Figures;
import org.parasift.cli.output.ProgressBar;
import org.parasift.cli.output.ScoreTable;
import org.parasift.cli.output.TrainingText;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.VectorTable;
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

    /** Replaces the suffix {@code .psm} with that of Tribuo's format. */
    static Path file(Path output) {
        return output.resolveSibling(String.valueOf(output.getFileName()).replaceFirst("\\.psm$", SUFFIX));
    }

    /** Trains and saves the model. */
    static void run(Console console, Corpus corpus, Optional<VectorTable> vectors, TrainRun.Settings given)
            throws IOException {
        Optional<FeatureRecipe> recipe = vectors.map(table -> Recipes.withVectors(
                        given.recipe().orElseGet(() -> CorpusDataSource.defaultRecipe(corpus)), table, true))
                .or(given::recipe);
        TrainRun.Settings settings = given.with(new Choice.Candidate(given.trainer(), recipe, ""));
        TribuoRun.Result result;
        try (ProgressBar progress = new ProgressBar(console, false)) {
            result = TribuoRun.run(corpus, settings, (what, done, of) -> progress.step((double) done / of, what));
        }
        String next = "use it    load " + result.files().get(0) + " with Tribuo's Model.deserializeFromFile\n";
        new Headline(Headline.scores(result.evaluation().scores()), result.warnings(), next)
                .print(console, summary(corpus, settings, result), false);
    }

    private static String summary(Corpus corpus, TrainRun.Settings settings, TribuoRun.Result result) {
        StringBuilder text = new StringBuilder("data      " + settings.data() + ": "
                + Figures.count(corpus.counted().size(), corpus.plain() ? "text" : "paragraph") + "; labels "
                + String.join(", ", corpus.labels()) + "\n"
                + "trainer   " + settings.trainer() + ", run by Tribuo\n"
                + TrainingText.heldOut(result.split())
                + ScoreTable.of(result.evaluation()) + "\n");
        result.warnings().forEach(warning -> text.append("warning   " + warning + "\n"));
        List<Path> files = result.files();
        return text + "wrote     " + files.get(0) + "\n          " + files.get(1) + "\n          " + files.get(2) + "\n"
                + TrainingText.gainOverBuiltIn(corpus, result.evaluation().scores())
                + "note      This model is in Tribuo's protobuf format: load it with Model.deserializeFromFile.\n"
                + "          The option -m needs a .psm file, which only linear and XGBoost trainers export.\n";
    }
}

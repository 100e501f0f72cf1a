package org.parasift.cli.command.training;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.ModelDescription;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.model.TreeStages;
import org.parasift.cli.output.TrainingText;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.result.TrainingOutput;

/**
 * Ends the screen of {@code train} with the files that it wrote, how to improve the model, and how to use it.
 *
 * @param toFile false if the model goes to standard output
 * @param reading the options with which another command reads a file like the labelled data
 * @param hasPredictions whether the run writes its held-out predictions
 * @param hasReport whether it writes a report
 */
record NextSteps(
        Outcome outcome,
        TrainingOutput files,
        boolean toFile,
        List<String> reading,
        boolean hasPredictions,
        boolean hasReport) {
    void addTo(Screen screen) throws IOException {
        String size = " (" + contents() + Files.size(files.model()) + " bytes)";
        String others =
                files.manifest().getFileName() + " and " + files.metrics().getFileName();
        screen.add("wrote", toFile ? files.model() + size + "; next to it, " + others : "standard output" + size)
                .add("next", advice());
        if (toFile) {
            screen.verbatim(commands(files.model()));
        }
    }

    private String contents() {
        return switch (outcome) {
            case Outcome.SingleLabel run -> contents(run.model()) + ", ";
            case Outcome.CorrectedFilter run -> contents(run.model()) + ", ";
            case Outcome.MultiLabel _, Outcome.Tribuo _ -> "";
        };
    }

    private static String contents(Model model) {
        ModelImpl parts = ModelImpl.of(model);
        String features = NumberFormats.count(FeatureWeights.of(parts).size(), "feature");
        String tuned = parts.engine().fineTuning().isPresent() ? ", " + features + " fine-tuned" : "";
        return ModelDescription.trees(parts.engine())
                .map(TreeStages::first)
                .map(trees -> NumberFormats.count(trees.size(), "tree") + tuned)
                .orElse(NetworkModel.find(parts).isPresent() ? "a network" + tuned : features);
    }

    private String advice() {
        if (outcome instanceof Outcome.CorrectedFilter) {
            return "to find more articles that the filter gets wrong, run clean with --report FILE.html";
        }
        List<String> steps = new ArrayList<>();
        if (outcome instanceof Outcome.FineTuning && !outcome.corpus().standalone()) {
            steps.add("label more articles with parasift label");
        } else if (hasPredictions) {
            steps.add("correct any wrong labels, and find rows to label with predict --most-doubtful N");
        } else {
            steps.add("add --predictions FILE.csv to read the errors");
        }
        if (outcome instanceof Outcome.SingleLabel && !hasReport) {
            steps.add("add --report FILE.html for all tables");
        }
        return String.join("; ", steps);
    }

    private String commands(Path model) {
        return switch (outcome) {
            case Outcome.SingleLabel run -> commands(run, model);
            case Outcome.CorrectedFilter _ -> TrainingText.nextCommand("clean", model);
            case Outcome.MultiLabel _ -> TrainingText.nextCommand("predict", model, reading);
            case Outcome.Tribuo _ ->
                "use it    load " + model + " with Tribuo's Model.deserializeFromFile\n"
                        + "          The option -m needs a .psm file, which only linear and XGBoost trainers export.\n";
        };
    }

    /** A model of single texts labels rows. One of articles labels paragraphs, and removes those labelled spam. */
    private String commands(Outcome.SingleLabel run, Path file) {
        ModelImpl model = ModelImpl.of(run.model());
        if (run.corpus().standalone()) {
            return TrainingText.nextCommand("predict", file, reading)
                    + (NewsModel.find(model).isPresent() ? TrainingText.nextCommand("clean", file) : "");
        }
        boolean readsTexts =
                run instanceof Outcome.FromScratch && !model.engine().recipe().readsLayout();
        String labelling = readsTexts ? "predict" : "classify";
        return TrainingText.nextCommand(ModelLabels.of(model).isCleaner() ? "clean" : labelling, file, reading);
    }
}

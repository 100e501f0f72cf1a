package org.parasift.cli.command.training;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.command.ModelOption;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.output.Console;
import org.parasift.train.internal.xgboost.XGBoostLibrary;
import org.parasift.train.news.BuiltInTraining;
import org.parasift.train.news.LabelFiles;

/** Implements {@code train --shipped}: rebuilds the built-in model and compares the result with the one in this build. */
record ShippedTraining(Console console, long seed) {
    void run(Path folder, Path output) throws IOException {
        XGBoostLibrary.require();
        console.say("reading " + folder);
        Model model = BuiltInTraining.run(folder, labelFiles(), seed, console::say);
        String wrote = ModelOutput.write(console, model, output);
        console.describe(wrote + "built in  " + comparison(model) + "\n", OptionValues.isDash(output));
    }

    private LabelFiles labelFiles() throws IOException {
        Path legacy = console.root().resolve("labels");
        Path folder = Files.isDirectory(legacy) ? legacy : console.root().resolve("train/labels");
        if (!Files.isDirectory(folder)) {
            throw new IOException("no folder " + folder + " (expected the project's label files)");
        }
        return LabelFiles.in(folder);
    }

    private static String comparison(Model model) throws IOException {
        try {
            boolean same = Arrays.equals(
                    ModelOption.bytes(ParagraphClassifier.builtIn().model()), ModelOption.bytes(model));
            return same ? "identical to the new model" : "differs from the new model";
        } catch (ModelFormatException e) {
            return "not available for comparison";
        }
    }
}

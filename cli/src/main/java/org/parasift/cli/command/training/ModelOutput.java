package org.parasift.cli.command.training;

import java.io.IOException;
import java.nio.file.Path;
import org.parasift.classify.Model;
import org.parasift.cli.command.ModelOption;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.Figures;

/** Writes the models that have no separate manifest and metrics files. */
final class ModelOutput {
    private ModelOutput() {}

    /** Writes a model to a file or standard output, and returns the summary line that says so. */
    static String write(Console console, Model model, Path output) throws IOException {
        ModelOption.write(console, model, output);
        String to = OptionValues.isDash(output) ? "standard output" : output.toString();
        return "wrote     " + to + " (" + Figures.grouped(ModelOption.bytes(model).length) + " bytes)\n";
    }
}

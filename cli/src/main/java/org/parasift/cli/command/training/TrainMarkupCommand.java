package org.parasift.cli.command.training;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.parts.markup.MarkupModel;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.cli.output.ModelOutput;
import org.parasift.train.internal.markup.MarkupData;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.result.TrainingOutput;
import org.parasift.train.internal.result.UnnamedModel;
import org.parasift.train.internal.route.Routes;
import org.parasift.train.internal.settings.Settings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Trains a markup model. */
@Command(
        name = "train-markup",
        header = "Trains a model for web pages from HTML with known article text.",
        footer = """

                Each input line is a JSON object with the fields html (the page), body (its article text) and site. The optional field extras lists headlines, standfirsts and captions that body omits; they are not trained as spam. Use the result with --markup-model.

                Examples:
                  parasift train-markup pages.jsonl -o markup.psm""")
public class TrainMarkupCommand extends BaseCommand {

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "JSONL files of pages, optionally compressed.")
    private List<Path> files = List.of();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Model file to write (default: markup.psm, unless that is a model of other data).")
    private Path output = Path.of("markup.psm");

    @Option(names = "--seed", paramLabel = "N", description = "Random seed (default: 1).")
    private @Nullable Long seed;

    /** Returns the settings, whose seed {@code --seed} overrides. */
    protected Settings settings() throws IOException {
        return Settings.defaults();
    }

    @Override
    protected final void run() throws IOException {
        if (!OptionValues.isDash(output)) {
            TrainingOutput.requireWritable(output);
        }
        UnnamedModel earlier = spec.commandLine().getParseResult().hasMatchedOption("--output")
                ? UnnamedModel.NONE
                : UnnamedModel.markup(output);
        Settings settings = seed == null ? settings() : settings().with("seed", seed);
        MarkupData data = MarkupData.read(files);
        earlier.requireHashes(
                key -> key.startsWith(MarkupData.HASH), Set.copyOf(data.hashes().values()));
        console.say("read      " + data.pages().size() + " pages");
        MarkupModel model = Routes.markup(data, settings).train(Progress.NONE);
        int skipped = data.pages().size() - Integer.parseInt(model.manifest().getOrDefault("pages", "0"));
        if (skipped > 0) {
            console.complain("skipped " + skipped + " pages that show too little of their body");
        }
        ModelOutput.write(console, output, model::write);
        if (!OptionValues.isDash(output)) {
            console.say("wrote     " + output);
        }
    }
}

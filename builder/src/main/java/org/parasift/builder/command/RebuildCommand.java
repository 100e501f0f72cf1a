package org.parasift.builder.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.builder.settings.BuiltInSettings;
import org.parasift.builder.training.BuiltInTraining;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.cli.output.ModelOutput;
import org.parasift.cli.output.TrainingText;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.fit.TooFewRowsException;
import org.parasift.train.internal.result.TrainingOutput;
import org.parasift.train.internal.result.UnnamedModel;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.internal.tribuo.XGBoostLibrary;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Rebuilds the built-in model, and compares the result with the one in this build. */
@Command(
        name = "train --shipped DIR",
        aliases = "train",
        header = "Rebuilds the built-in model from its data folder.",
        footer = """

                Examples:
                  parasift train --shipped data --cache cache -o news.psm
                  parasift train --shipped data --cache cache --settings experiment.properties -o experiment.psm
                  parasift train --print-settings""")
final class RebuildCommand extends BaseCommand {
    @Option(names = "--shipped", paramLabel = "DIR", description = "Data folder of the built-in model.")
    private @Nullable Path folder;

    @Option(
            names = {"-o", "--output"},
            converter = OptionValues.ModelPath.class,
            paramLabel = "MODEL.psm",
            description = "Model file, or - for standard output (default: model/news.psm in the checkout).")
    private @Nullable Path output;

    @Mixin
    private final SettingsOption settingsFile = new SettingsOption();

    @Option(
            names = "--print-settings",
            description = "Print the commented default settings of the built-in models, and exit.")
    private boolean printSettings;

    @Option(
            names = "--cache",
            paramLabel = "DIR",
            description = "Keep the stages in this folder, and repeat only those whose data, settings or code changed.")
    private @Nullable Path cache;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed (default: that of the settings).")
    private @Nullable Long seed;

    @Override
    protected void run() throws IOException {
        if (printSettings) {
            check(
                    spec.commandLine().getParseResult().matchedArgs().size() == 1,
                    "--print-settings takes no other arguments; redirect the output to save it");
            console.out().write(BuiltInSettings.defaultFile());
            return;
        }
        check(folder != null, "Missing required option: '--shipped=DIR'");
        Path to = checkedOutput();
        Settings settings =
                seed == null ? settingsFile.read() : settingsFile.read().with("seed", seed);
        if (settings.flag("segments.retrain")) {
            XGBoostLibrary.require();
        }
        Model model = train(Objects.requireNonNull(folder), settings);
        String details = ModelOutput.writeAndDescribe(console, model, to) + "built in  " + comparison(model) + "\n";
        boolean toFile = !OptionValues.isDash(to);
        console.describe(details + (toFile ? TrainingText.nextCommand("clean", to) : ""), !toFile);
    }

    /** Returns the model file, after checking that it may be written. */
    private Path checkedOutput() throws IOException {
        Path to = output != null ? output : TrainingText.near(console.root().resolve("model/news.psm"));
        if (!OptionValues.isDash(to)) {
            check(!AtomicFile.isDevice(to), "-o " + to + " is not a file");
            TrainingOutput.requireWritable(to);
        }
        if (output == null) {
            // A rebuild may replace an earlier one, which lists the data of its network.
            UnnamedModel.text(to)
                    .require(manifest -> manifest.keySet().stream().anyMatch(key -> key.startsWith("network.sha256.")));
        }
        return to;
    }

    private Model train(Path data, Settings settings) throws IOException {
        Path labels = console.root().resolve("builder/labels");
        if (!Files.isDirectory(labels)) {
            throw new IOException("no folder " + labels + " (expected the project's label files)");
        }
        console.say("reading " + data);
        try {
            return BuiltInTraining.run(data, labels, settings, Optional.ofNullable(cache), console::say);
        } catch (TooFewRowsException e) {
            String problem = "too few examples: " + e.getMessage();
            throw new InputException(data.toString(), 0, problem, "more data, or settings that keep more of it", e);
        }
    }

    private static String comparison(Model model) throws IOException {
        try {
            Model builtIn = ParagraphClassifier.builtIn().model();
            if (same(builtIn, model)) {
                return "identical to the new model";
            }
            boolean sameParameters = same(builtIn.withManifest(model.manifest()), model);
            return sameParameters
                    ? "identical to the new model, except for the manifest"
                    : "differs from the new model";
        } catch (ModelFormatException e) {
            return "not available for comparison";
        }
    }

    private static boolean same(Model one, Model other) throws IOException {
        return Arrays.equals(ModelOutput.bytes(one), ModelOutput.bytes(other));
    }
}

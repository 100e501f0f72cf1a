package org.parasift.cli.command.training;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.model.MarkupModel;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.train.internal.markup.LabelledPage;
import org.parasift.train.internal.markup.MarkupTraining;
import org.parasift.train.internal.result.TrainingOutput;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.internal.text.Hashes;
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
    private static final String HASH = "sha256 ";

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
        List<LabelledPage> pages = new ArrayList<>();
        Map<String, String> manifest = new TreeMap<>();
        for (Path file : files) {
            pages.addAll(LabelledPage.read(file));
            manifest.put(HASH + file.getFileName(), Hashes.sha256(Files.readAllBytes(file)));
        }
        earlier.requireHashes(key -> key.startsWith(HASH), Set.copyOf(manifest.values()));
        console.say("read      " + pages.size() + " pages");
        MarkupModel model = new MarkupTraining(pages, settings).fit(page -> true, manifest);
        int used = Integer.parseInt(model.manifest().getOrDefault("pages", "0"));
        if (used < pages.size()) {
            console.complain("skipped " + (pages.size() - used) + " pages that show too little of their body");
        }
        if (OptionValues.isDash(output)) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            model.write(bytes);
            console.out().write(bytes.toByteArray());
        } else {
            console.readers().createFolderAndRestrict(output);
            AtomicFile.writeToDisk(output, model::write);
            console.say("wrote     " + output);
        }
    }
}

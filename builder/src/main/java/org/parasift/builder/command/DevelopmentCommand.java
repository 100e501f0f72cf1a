package org.parasift.builder.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.parasift.builder.development.DevelopmentComparison;
import org.parasift.builder.development.ModelPair;
import org.parasift.cli.command.evaluation.JsonOption;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.train.corpus.InputException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares two models on the development sets of the built-in model. */
@Command(
        name = "compare --development DIR",
        aliases = "compare",
        header = "Compares the accuracy and speed of two models on the development sets of the built-in model.",
        description = "Lists the rows on which B is worse. The models may also be markup models.",
        footer = """

                Examples:
                  parasift compare built-in new.psm --development data""")
final class DevelopmentCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "A.psm", description = "The first model: a file or 'built-in'.")
    private Path a = Path.of("");

    @Parameters(index = "1", paramLabel = "B.psm", description = "The second model.")
    private Path b = Path.of("");

    @Option(
            names = "--development",
            required = true,
            paramLabel = "DIR",
            description = "Data folder of the built-in model. Its test sets are never scored.")
    private Path folder = Path.of("");

    @Option(names = "--seed", paramLabel = "N", description = "Random seed (default: 1).")
    private long seed = 1;

    @Mixin
    private final JsonOption json = new JsonOption();

    @Override
    protected void run() throws IOException {
        if (!Files.isDirectory(folder)) {
            throw new InputException(folder.toString(), 0, "not a folder", "the data folder of the built-in model");
        }
        ModelPair models = ComparedModels.read(console, a, b);
        DevelopmentComparison comparison = DevelopmentComparison.run(folder, models, seed, console::say);
        comparison.notices().forEach(log -> console.tell(log.problems(), log.skipped(), 0));
        String header = "A         " + a + "\nB         " + b + "\ndata      " + folder + "\n";
        json.write(
                console,
                header + DevelopmentText.of(comparison),
                () -> DevelopmentJson.of(a.toString(), b.toString(), comparison));
    }
}

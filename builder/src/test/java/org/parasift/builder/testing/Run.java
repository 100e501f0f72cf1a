package org.parasift.builder.testing;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToIntBiFunction;
import java.util.stream.Stream;
import org.parasift.builder.command.BuilderCommands;
import org.parasift.cli.Parasift;
import org.parasift.cli.command.Verbs;
import org.parasift.cli.common.Console;
import org.parasift.io.internal.output.RecordOutput;

/** The exit code and output of a command, which runs in this JVM. */
public record Run(int code, String out, String err) {
    /** The checkout. */
    public static final Path PROJECT = Path.of(System.getProperty("parasift.root", ".."));

    /** Runs a command of this module in a project folder. */
    public static Run builder(Path root, Object... args) {
        return of(BuilderCommands::run, root, args);
    }

    /** Runs a command of the users' program. */
    public static Run program(Path root, Object... args) {
        return of((console, words) -> Parasift.run(console, List.of(Verbs.verb(words[0], console)), words), root, args);
    }

    private static Run of(ToIntBiFunction<Console, String[]> commands, Path root, Object... args) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Console console = new Console(new RecordOutput(out, "standard output"), err, root);
        int code = commands.applyAsInt(
                console, Stream.of(args).map(Object::toString).toArray(String[]::new));
        return new Run(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}

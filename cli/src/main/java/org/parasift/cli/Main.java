package org.parasift.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.OptionalInt;
import org.parasift.cli.output.Console;
import org.parasift.io.internal.output.RecordOutput;

/** The program's entry point. Connects {@link Parasift} to the process's streams and exit code. */
public final class Main {
    private Main() {}

    /** Runs a command and exits the JVM with its exit code. */
    public static void main(String[] args) throws IOException, InterruptedException {
        OptionalInt done = Utf8Locale.run(args);
        if (done.isPresent()) {
            System.exit(done.getAsInt());
        }
        // Picocli would otherwise load about 80 classes, for option types and Groovy closures that no command has.
        System.setProperty("picocli.converters.excludes", "java.sql.*,java.time.*");
        System.setProperty("picocli.disable.closures", "true");
        Console console = console();
        // On Ctrl-C, end at a record boundary so that the run can be resumed.
        Runtime.getRuntime().addShutdownHook(new Thread(console::end, "end of output"));
        System.exit(Parasift.run(console, args));
    }

    /** Wraps the streams of this process, as the launcher describes them if there is one. */
    public static Console console() {
        Console.Terminal terminal = Console.Terminal.parse(
                Objects.requireNonNullElseGet(System.getProperty("parasift.terminal"), Terminals::descriptors),
                System.getProperty("parasift.columns", ""));
        return new Console(
                System.in,
                new RecordOutput(StandardStream.output(terminal.out()), "standard output"),
                StandardStream.error(terminal.err()),
                Path.of(System.getProperty("parasift.root", ".")),
                terminal,
                Objects.requireNonNullElse(System.getenv("NO_COLOR"), "").isEmpty());
    }
}

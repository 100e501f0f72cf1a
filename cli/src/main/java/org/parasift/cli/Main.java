package org.parasift.cli;

import java.io.IOException;
import java.util.OptionalInt;
import org.parasift.cli.common.Console;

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
        Console console = Console.ofProcess();
        // On Ctrl-C, end at a record boundary so that the run can be resumed.
        Runtime.getRuntime().addShutdownHook(new Thread(console::end, "end of output"));
        System.exit(Parasift.run(console, args));
    }
}

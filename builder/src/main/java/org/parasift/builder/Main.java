package org.parasift.builder;

import java.util.Arrays;
import org.parasift.builder.bench.QualityCommands;
import org.parasift.builder.command.BuilderCommands;
import org.parasift.cli.common.Console;

/** Runs the command lines that a checkout's launcher forwards to this module, with all their arguments. */
public final class Main {
    private Main() {}

    /** Runs a command and exits the JVM with its exit code. */
    public static void main(String[] args) {
        boolean isBenchmark = args.length > 0 && args[0].equals("bench");
        System.exit(
                isBenchmark
                        ? QualityCommands.commandLine().execute(Arrays.copyOfRange(args, 1, args.length))
                        : BuilderCommands.run(Console.ofProcess(), args));
    }
}

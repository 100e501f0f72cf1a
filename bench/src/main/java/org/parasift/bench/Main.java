package org.parasift.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.parasift.bench.report.BenchException;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.train.corpus.InputException;
import picocli.CommandLine;

/** Starts {@code parasift bench}. Exit codes: 0 success; 1 regression, invalid input or I/O error; 2 usage error. */
public final class Main {
    private Main() {}

    /** Runs the program and exits. */
    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    /** Returns the commands of this module. */
    public static CommandLine commandLine() {
        return commandLine(new BenchCommand());
    }

    /** Gives a picocli command and its subcommands the help layout and the error handling of the benchmarks. */
    public static CommandLine commandLine(Object command) {
        CommandLine bench = new CommandLine(command);
        headings(bench);
        return bench.setParameterExceptionHandler((e, args) -> {
                    CommandLine line = e.getCommandLine();
                    String name = line.getCommandSpec().qualifiedName();
                    line.getErr().println(name + ": " + e.getMessage() + "; " + name + " --help shows the usage");
                    return 2;
                })
                .setExecutionExceptionHandler((thrown, line, parsed) -> {
                    Exception e =
                            thrown instanceof UncheckedIOException && thrown.getCause() instanceof IOException cause
                                    ? cause
                                    : thrown;
                    if (e instanceof IOException || e instanceof InputException || e instanceof BenchException) {
                        line.getErr().println("parasift bench: " + message(e));
                        return 1;
                    }
                    throw e;
                });
    }

    private static void headings(CommandLine command) {
        command.getCommandSpec()
                .usageMessage()
                .width(100)
                .abbreviateSynopsis(true)
                .descriptionHeading("%n")
                .parameterListHeading("%nParameters:%n")
                .optionListHeading("%nOptions:%n")
                .commandListHeading("%nCommands:%n");
        command.getSubcommands().values().forEach(Main::headings);
    }

    private static String message(Exception e) {
        if (e instanceof java.nio.file.NoSuchFileException missing) {
            return missing.getFile() + ": no such file";
        }
        return IoMessages.problemOf(e).toString();
    }
}

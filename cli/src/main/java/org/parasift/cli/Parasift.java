package org.parasift.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.parasift.classify.ModelFormatException;
import org.parasift.cli.command.ExitCode;
import org.parasift.cli.command.HelpLayout;
import org.parasift.cli.command.NoModelException;
import org.parasift.cli.command.Verbs;
import org.parasift.cli.internal.arguments.Hints;
import org.parasift.cli.internal.columns.AdviceException;
import org.parasift.cli.output.Console;
import org.parasift.features.internal.encoder.EncoderException;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.output.RecordOutput;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.fit.TooFewRowsException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Parses the command line, runs a command and converts failures to an {@link ExitCode}. */
@Command(
        name = "parasift",
        header = "Classifies text with your own labels, and removes boilerplate from scraped news.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:success", "1:bad input or an I/O error", "2:wrong usage", "3:unusable model"},
        footer = """

                Results go to standard output and messages to standard error. Use - as a file name for standard input \
                or output.

                Examples:
                  parasift train labelled.csv -o model.psm   train a classifier on your labels
                  parasift predict texts.csv -m model.psm    label new texts with it
                  parasift clean article.txt --any-topic     clean an article on any topic
                  parasift clean articles.csv -o clean.csv   clean a table, filtering by topic
                  parasift train                             train on the seed articles
                  parasift classify article.txt              classify every paragraph
                  parasift COMMAND -h                        list a command's common options
                  parasift COMMAND --help                    list all of its options""")
public final class Parasift {
    private Parasift() {}

    private static String version() {
        String version = Parasift.class.getPackage().getImplementationVersion();
        return "parasift " + (version == null ? "(development)" : version);
    }

    /** Runs a command and flushes all its output. */
    static int run(Console console, String... args) {
        if (args.length == 1 && args[0].equals("--version")) { // fast path that sets up no command
            return printed(console, version() + "\n", ExitCode.DONE);
        }
        Verbs.readAhead(args);
        List<Callable<Integer>> verbs = new ArrayList<>();
        Verbs.named(args).forEach(name -> verbs.add(Verbs.verb(name, console)));
        return run(console, verbs, args);
    }

    /** Runs one of the commands and flushes its output. */
    public static int run(Console console, List<Callable<Integer>> verbs, String... args) {
        StringWriter help = new StringWriter();
        CommandLine program = program(console, verbs);
        program.setOut(new PrintWriter(help));
        int code;
        try {
            code = args.length == 0 ? nothingAsked(console, program) : program.execute(args);
            console.counts().line().ifPresent(console::say);
        } catch (OutOfMemoryError e) {
            // The command's memory is collectable by now, so printing is safe.
            console.complain(Problem.of("out of memory").withRemedy(Phrase.LARGER_HEAP));
            code = ExitCode.BAD_INPUT;
        }
        return printed(console, help.toString().replace("\r\n", "\n"), code);
    }

    /** Prints a text and returns the exit code, which changes only if printing is the first failure. */
    private static int printed(Console console, String text, int code) {
        try {
            console.out().write(text);
            console.out().flush();
            return code;
        } catch (IOException e) {
            int end = failure(console, e);
            return code == ExitCode.DONE ? end : code;
        }
    }

    private static CommandLine program(Console console, List<Callable<Integer>> verbs) {
        CommandLine program = new CommandLine(new Parasift());
        verbs.forEach(program::addSubcommand);
        program.getCommandSpec().version(version());
        program.setErr(console.err());
        program.setColorScheme(CommandLine.Help.defaultColorScheme(console.isColoured() ? Ansi.ON : Ansi.OFF));
        program.setCaseInsensitiveEnumValuesAllowed(true);
        program.setUsageHelpWidth(console.helpWidth());
        program.setExecutionStrategy(Parasift::execute);
        program.setParameterExceptionHandler((e, given) -> usage(console, e));
        program.setExecutionExceptionHandler((e, verb, parsed) -> {
            console.counts().cancel();
            return failure(console, e);
        });
        HelpLayout.applyTo(program);
        program.getSubcommands().values().forEach(HelpLayout::applyTo);
        return program;
    }

    /** Runs the command or prints its help. Picocli does not record which name of the help option was used. */
    private static int execute(ParseResult parsed) {
        if (!parsed.expandedArgs().contains("--help")) {
            parsed.asCommandLineList().stream()
                    .filter(CommandLine::isUsageHelpRequested)
                    .forEach(HelpLayout::shorten);
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static int nothingAsked(Console console, CommandLine program) {
        HelpLayout.shorten(program);
        console.say(program.getUsageMessage(Ansi.OFF).replace("\r\n", "\n").stripTrailing());
        return ExitCode.WRONG_USAGE;
    }

    private static int usage(Console console, ParameterException e) {
        CommandSpec verb = e.getCommandLine().getCommandSpec();
        List<String> unmatched = e instanceof UnmatchedArgumentException extra ? extra.getUnmatched() : List.of();
        String typed = unmatched.isEmpty() ? "" : unmatched.getFirst().replaceFirst("=.*", "");
        String problem = asDocumented(e);
        String likely = "";
        if (!typed.isEmpty() && !typed.startsWith("-") && verb.parent() == null) {
            problem = "no command '" + typed + "'";
            likely = Hints.forCommand(typed, verb.subcommands().keySet());
        } else if (!typed.isEmpty()) {
            problem = typed.startsWith("-") && typed.length() > 1
                    ? problem
                    : Hints.misplacedModel(verb, unmatched).orElse(problem);
            likely = Hints.forOption(typed, verb);
        }
        console.complain(problem + " (" + likely + standardInputHint(e) + "try '" + verb.qualifiedName() + " --help')");
        return ExitCode.WRONG_USAGE;
    }

    /** Mentions {@code -} if the help of a missing parameter offers it. */
    private static String standardInputHint(ParameterException e) {
        boolean acceptsDash = e instanceof MissingParameterException missing
                && missing.getMissing().stream()
                        .filter(ArgSpec::isPositional)
                        .anyMatch(parameter ->
                                String.join(" ", parameter.description()).contains("- for standard input"));
        return acceptsDash ? "use - for standard input, or " : "";
    }

    /** Picocli calls an option by its longest name, which may be a synonym of the first one. */
    private static String asDocumented(ParameterException e) {
        String message = String.valueOf(e.getMessage());
        for (OptionSpec option : e.getCommandLine().getCommandSpec().options()) {
            if (option.names()[0].startsWith("--")) {
                message =
                        message.replace("option '" + option.longestName() + "'", "option '" + option.names()[0] + "'");
            }
        }
        return message;
    }

    /** Prints an error and returns its exit code. */
    static int failure(Console console, Throwable e) {
        if (e instanceof UncheckedIOException || e instanceof ExecutionException) {
            Throwable cause = e.getCause();
            return failure(console, cause == null ? new IOException(e.getMessage()) : cause);
        }
        if (e instanceof RecordOutput.ClosedPipeException) {
            return ExitCode.DONE;
        }
        if (e instanceof ParameterException wrong) {
            return usage(console, wrong);
        }
        if (e instanceof ModelFormatException || e instanceof NoModelException || e instanceof EncoderException) {
            console.complain(problem(e));
            return ExitCode.UNUSABLE_MODEL;
        }
        if (e instanceof AdviceException refusal) {
            console.complain(problem(e));
            console.say(refusal.advice());
            return ExitCode.BAD_INPUT;
        }
        if (e instanceof InputException
                || e instanceof InvalidInputException
                || e instanceof TooFewRowsException
                || e instanceof IOException) {
            console.complain(problem(e));
            return ExitCode.BAD_INPUT;
        }
        if (e instanceof OutOfMemoryError full) {
            throw full;
        }
        console.complain("internal error (a fault of the program, not the input); please report it: " + e);
        if (System.getenv("PARASIFT_TRACE") != null) {
            e.printStackTrace(console.err());
        }
        return ExitCode.BAD_INPUT;
    }

    /** Describes an error, located in its file. */
    static Problem problem(Throwable e) {
        if (e instanceof FileSystemException trouble && trouble.getFile() != null) {
            return IoMessages.problemIn(trouble.getFile(), trouble);
        }
        return IoMessages.problemOf(e);
    }
}

package org.parasift.cli.common;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.parasift.classify.ModelFormatException;
import org.parasift.features.internal.encoder.EncoderException;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.output.RecordOutput;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.stream.IoMessages;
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

/** Parses the command line, runs a command, prints its failure and returns the {@link ExitCode}. */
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
public final class Program {
    private final Console console;
    private final Predicate<Throwable> isBadInput;

    /**
     * Creates the program.
     *
     * @param isBadInput selects the exceptions for bad input, besides those of {@code io} and the JDK
     */
    public Program(Console console, Predicate<Throwable> isBadInput) {
        this.console = console;
        this.isBadInput = isBadInput;
    }

    private static String version() {
        String version = Program.class.getPackage().getImplementationVersion();
        return "parasift " + (version == null ? "(development)" : version);
    }

    /** Prints the version, which is faster than to run a command line that asks for it. */
    public int printVersion() {
        return printed(version() + "\n", ExitCode.DONE);
    }

    /** Runs one of the commands and flushes its output. */
    public int run(List<Callable<Integer>> verbs, String... args) {
        StringWriter help = new StringWriter();
        CommandLine program = program(verbs);
        program.setOut(new PrintWriter(help));
        int code;
        try {
            code = args.length == 0 ? nothingAsked(program) : program.execute(args);
            console.counts().line().ifPresent(console::say);
        } catch (OutOfMemoryError e) {
            // The command's memory is collectable by now, so printing is safe.
            console.complain(Problem.of("out of memory").withRemedy(Phrase.LARGER_HEAP));
            code = ExitCode.BAD_INPUT;
        }
        return printed(help.toString().replace("\r\n", "\n"), code);
    }

    /** Prints a text and returns the exit code, which changes only if printing is the first failure. */
    private int printed(String text, int code) {
        try {
            console.out().write(text);
            console.out().flush();
            return code;
        } catch (IOException e) {
            int end = failure(e);
            return code == ExitCode.DONE ? end : code;
        }
    }

    private CommandLine program(List<Callable<Integer>> verbs) {
        CommandLine program = new CommandLine(this);
        verbs.forEach(program::addSubcommand);
        program.getCommandSpec().version(version());
        program.setErr(console.err());
        program.setColorScheme(CommandLine.Help.defaultColorScheme(console.isColoured() ? Ansi.ON : Ansi.OFF));
        program.setCaseInsensitiveEnumValuesAllowed(true);
        program.setUsageHelpWidth(console.helpWidth());
        program.setExecutionStrategy(Program::execute);
        program.setParameterExceptionHandler((e, given) -> usage(e));
        program.setExecutionExceptionHandler((e, verb, parsed) -> {
            console.counts().cancel();
            return failure(e);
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

    private int nothingAsked(CommandLine program) {
        HelpLayout.shorten(program);
        console.say(program.getUsageMessage(Ansi.OFF).replace("\r\n", "\n").stripTrailing());
        return ExitCode.WRONG_USAGE;
    }

    private int usage(ParameterException e) {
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
    private int failure(Throwable e) {
        return switch (e) {
            case UncheckedIOException _, ExecutionException _ ->
                failure(Objects.requireNonNullElseGet(e.getCause(), () -> new IOException(e.getMessage())));
            case RecordOutput.ClosedPipeException _ -> ExitCode.DONE;
            case ParameterException wrong -> usage(wrong);
            case ModelFormatException _, NoModelException _, EncoderException _ -> complain(e, ExitCode.UNUSABLE_MODEL);
            case AdviceException refusal -> {
                console.complain(refusal.problem());
                console.say(refusal.advice());
                yield ExitCode.BAD_INPUT;
            }
            case InvalidInputException _, IOException _ -> complain(e, ExitCode.BAD_INPUT);
            case OutOfMemoryError full -> throw full;
            default -> isBadInput.test(e) ? complain(e, ExitCode.BAD_INPUT) : internalError(e);
        };
    }

    /** Prints an error, located in its file, and returns the given exit code. */
    private int complain(Throwable e, int code) {
        console.complain(
                switch (e) {
                    case FileSystemException trouble
                    when trouble.getFile() != null -> IoMessages.problemIn(trouble.getFile(), trouble);
                    case InvalidInputException invalid -> InputFiles.problemOf(invalid);
                    default -> IoMessages.problemOf(e);
                });
        return code;
    }

    private int internalError(Throwable e) {
        console.complain("internal error (a fault of the program, not the input); please report it: " + e);
        if (System.getenv("PARASIFT_TRACE") != null) {
            e.printStackTrace(console.err());
        }
        return ExitCode.BAD_INPUT;
    }
}

package org.parasift.cli.command;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.command.cleaning.ClassifyCommand;
import org.parasift.cli.command.cleaning.CleanCommand;
import org.parasift.cli.command.cleaning.ExplainCommand;
import org.parasift.cli.command.cleaning.PredictCommand;
import org.parasift.cli.command.cleaning.RestoreCommand;
import org.parasift.cli.command.cleaning.TemplatesCommand;
import org.parasift.cli.command.evaluation.CompareCommand;
import org.parasift.cli.command.evaluation.EvaluateCommand;
import org.parasift.cli.command.evaluation.InspectCommand;
import org.parasift.cli.command.evaluation.TuneCommand;
import org.parasift.cli.command.help.CompletionCommand;
import org.parasift.cli.command.help.HelpCommand;
import org.parasift.cli.command.help.ManCommand;
import org.parasift.cli.command.help.SeparateProgram;
import org.parasift.cli.command.labelling.AdaptCommand;
import org.parasift.cli.command.labelling.AgreeCommand;
import org.parasift.cli.command.labelling.LabelCommand;
import org.parasift.cli.command.tokenizing.TokenizeCommand;
import org.parasift.cli.command.training.TrainCommand;
import org.parasift.cli.command.training.TrainMarkupCommand;
import org.parasift.cli.command.training.TrainTopicCommand;
import org.parasift.cli.common.CommandGroups;
import org.parasift.cli.common.Console;

/** Lists and creates the commands. */
public final class Verbs {
    /** All commands, in the order of the help. */
    public static final List<String> NAMES = CommandGroups.names();

    /** Commands that describe other commands. */
    private static final Set<String> ABOUT_COMMANDS = Set.of("help", "completion", "man");

    /** Commands that classify text, by default with the built-in model. */
    private static final Set<String> CLASSIFYING = Set.of("classify", "clean", "evaluate", "explain", "templates");

    private Verbs() {}

    /**
     * Starts loading the built-in model in the background if the command line needs it. That takes as long as setting up the
     * command.
     */
    public static void readAhead(String... args) {
        boolean classifies = args.length > 1 && CLASSIFYING.contains(args[0]);
        if (classifies && Arrays.stream(args).noneMatch(arg -> arg.matches("-h|--help|-m.*|--model.*"))) {
            Thread reader = new Thread(ParagraphClassifier::builtIn, "built-in model");
            reader.setDaemon(true);
            reader.setUncaughtExceptionHandler((thread, e) -> {}); // the command meets the same failure and reports it
            reader.start();
        }
    }

    /** Returns the commands that must be set up for a command line: usually one, or all if it names none. */
    public static List<String> named(String... args) {
        if (args.length == 0 || !NAMES.contains(args[0])) {
            return available();
        }
        if (!ABOUT_COMMANDS.contains(args[0])) {
            return List.of(args[0]);
        }
        boolean one = args.length == 2 && NAMES.contains(args[1]) && !args[0].equals(args[1]);
        return one ? List.of(args) : available();
    }

    /** Leaves out the separate programs unless a checkout's launcher, which can build them, has started this one. */
    private static List<String> available() {
        boolean checkout = !System.getProperty("parasift.root", ".").equals(".");
        return NAMES.stream()
                .filter(name -> checkout || !(name.equals("spark") || name.equals("bench")))
                .toList();
    }

    public static Callable<Integer> verb(String name, Console console) {
        return switch (name) {
            case "train" -> new TrainCommand().on(console);
            case "train-topic" -> new TrainTopicCommand().on(console);
            case "train-markup" -> new TrainMarkupCommand().on(console);
            case "label" -> new LabelCommand().on(console);
            case "agree" -> new AgreeCommand().on(console);
            case "adapt" -> new AdaptCommand().on(console);
            case "evaluate" -> new EvaluateCommand().on(console);
            case "tune" -> new TuneCommand().on(console);
            case "compare" -> new CompareCommand().on(console);
            case "classify" -> new ClassifyCommand().on(console);
            case "predict" -> new PredictCommand().on(console);
            case "tokenize" -> new TokenizeCommand().on(console);
            case "clean" -> new CleanCommand().on(console);
            case "templates" -> new TemplatesCommand().on(console);
            case "restore" -> new RestoreCommand().on(console);
            case "explain" -> new ExplainCommand().on(console);
            case "inspect" -> new InspectCommand().on(console);
            case "spark" -> new SeparateProgram.Spark(console);
            case "bench" -> new SeparateProgram.Bench(console);
            case "help" -> new HelpCommand().on(console);
            case "completion" -> new CompletionCommand().on(console);
            case "man" -> new ManCommand().on(console);
            default -> throw new IllegalArgumentException("no command " + name);
        };
    }
}

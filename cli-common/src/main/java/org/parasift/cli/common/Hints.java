package org.parasift.cli.common;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.parasift.io.internal.stream.Suggestion;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Suggests what a wrong command line meant: first from the habits of other tools, and then by spelling. */
public final class Hints {
    /** The names that fastText and scikit-learn give to commands. */
    private static final Map<String, String> COMMANDS =
            Map.of("test", "evaluate", "score", "evaluate", "supervised", "train", "fit", "train");

    /** What {@code --threshold} means in a command that lacks it. */
    private static final String RECALL = "--recall";

    /** The first bytes of every model file. */
    private static final byte[] SIGNATURE = {(byte) 0x89, 'P', 'S', 'M'};

    private Hints() {}

    /** Returns a question such as {@code "did you mean evaluate? "} for an unknown command, or an empty string. */
    public static String forCommand(String typed, Set<String> commands) {
        return Suggestion.question(Optional.ofNullable(COMMANDS.get(typed)).or(() -> Suggestion.of(typed, commands)));
    }

    /** Returns such a question for an unknown option of a command. */
    public static String forOption(String typed, CommandSpec command) {
        Set<String> options = command.optionsMap().keySet();
        return Suggestion.question(
                typed.equals("--threshold") && options.contains(RECALL)
                        ? Optional.of(RECALL)
                        : Suggestion.of(typed, options));
    }

    /**
     * Returns an error message if a model comes before or after the input, as in {@code evaluate MODEL DATA}, and {@code -m} is
     * missing.
     *
     * @param unmatched the arguments for which the command has no parameter
     */
    public static Optional<String> misplacedModel(CommandSpec command, List<String> unmatched) {
        OptionSpec model = command.findOption("--model");
        if (model == null || !model.stringValues().isEmpty()) {
            return Optional.empty();
        }
        List<String> names = new ArrayList<>();
        for (PositionalParamSpec parameter : command.positionalParameters()) {
            names.addAll(parameter.stringValues());
        }
        names.addAll(unmatched);
        for (String name : names.size() <= 2 ? names : List.of(names.getFirst(), names.getLast())) {
            if (isModel(name)) {
                return Optional.of(name + " is a model, not an input; use " + ShellWords.line(List.of("-m", name)));
            }
        }
        return Optional.empty();
    }

    private static boolean isModel(String name) {
        File file = new File(name);
        if (!file.exists()) {
            return name.endsWith(".psm") || name.equals("built-in");
        }
        if (!file.isFile() || name.startsWith("/dev/")) {
            return false; // reading a pipe or a descriptor would consume it
        }
        try (InputStream in = new FileInputStream(file)) {
            return Arrays.equals(in.readNBytes(SIGNATURE.length), SIGNATURE);
        } catch (IOException e) {
            return false; // the command reports it
        }
    }
}

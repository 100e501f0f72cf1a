package org.parasift.cli.internal.arguments;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The arguments of the running command. */
public final class GivenArguments {
    private GivenArguments() {}

    /** Returns the command's name and arguments without some options, in a form to which options can be appended. */
    public static List<String> without(CommandSpec command, Predicate<OptionSpec> omitted) {
        List<String> words = new ArrayList<>();
        Iterator<String> arguments =
                command.root().commandLine().getParseResult().expandedArgs().iterator();
        while (arguments.hasNext()) {
            String word = arguments.next();
            OptionSpec option = command.optionsMap().get(word.split("=", 2)[0]);
            if (word.equals("--")) { // options could not be appended after it
                arguments.forEachRemaining(name -> words.add(name.matches("(?s)-.+") ? "./" + name : name));
            } else if (option == null || !omitted.test(option)) {
                words.add(word);
            } else if (option.arity().min() > 0 && !word.contains("=") && arguments.hasNext()) {
                arguments.next();
            }
        }
        return words;
    }
}

package org.parasift.cli.command.help;

import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the completion script for fish. */
final class FishCompletion {
    private static final String NO_VERB = "__fish_use_subcommand";

    private final StringBuilder script = new StringBuilder();

    private FishCompletion() {}

    static String of(CommandSpec program) {
        FishCompletion completion = new FishCompletion();
        completion.options(program, NO_VERB);
        for (CommandLine verb : program.subcommands().values()) {
            CommandSpec spec = verb.getCommandSpec();
            completion.complete(NO_VERB, "-f -a " + spec.name(), ManCommand.summary(spec));
            completion.options(spec, "__fish_seen_subcommand_from " + spec.name());
        }
        return completion.script.toString();
    }

    private void options(CommandSpec spec, String where) {
        for (OptionSpec option : spec.options()) {
            if (option.hidden()) {
                continue;
            }
            StringBuilder words = new StringBuilder();
            for (String name : option.names()) {
                words.append(name.startsWith("--") ? "-l " + name.substring(2) : "-s " + name.substring(1))
                        .append(' ');
            }
            if (option.completionCandidates() != null
                    && option.completionCandidates().iterator().hasNext()) {
                String values = String.join(" ", option.completionCandidates()).toLowerCase(Locale.ROOT);
                words.append("-x -a ").append(quoted(values));
            } else if (option.arity().max() > 0) {
                words.append("-r");
            }
            complete(where, words.toString().strip(), option.description());
        }
    }

    /** Only the first sentence of a description fits next to a name. */
    private void complete(String where, String words, String... description) {
        String first = quoted(ManCommand.firstSentence(description));
        script.append("complete -c parasift -n " + quoted(where) + " " + words + " -d " + first + "\n");
    }

    private static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}

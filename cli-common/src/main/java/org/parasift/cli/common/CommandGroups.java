package org.parasift.cli.common;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.Column.Overflow;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Groups the commands by task. */
public final class CommandGroups {
    private static final List<Group> GROUPS = List.of(
            new Group("Clean articles", List.of("clean", "templates", "classify", "explain", "restore", "spark")),
            new Group(
                    "Train and use your own models",
                    List.of("train", "predict", "tokenize", "train-topic", "train-markup", "adapt")),
            new Group("Label training data", List.of("label", "agree")),
            new Group("Evaluate models", List.of("evaluate", "compare", "tune", "inspect", "bench")),
            new Group("Get help", List.of("help", "completion", "man")));

    private static final int INDENT = 2;

    private record Group(String heading, List<String> commands) {}

    private CommandGroups() {}

    /** Returns the names of all commands, in the order of the help. */
    public static List<String> names() {
        return GROUPS.stream().flatMap(group -> group.commands().stream()).toList();
    }

    /** Lists the program's commands under their headings, except for the omitted ones. */
    static String list(Help program, Collection<String> omitted) {
        List<String> remaining = new ArrayList<>(program.subcommands().keySet());
        remaining.removeAll(omitted);
        int nameWidth =
                INDENT + remaining.stream().mapToInt(String::length).max().orElse(0);
        StringBuilder text = new StringBuilder();
        for (Group group : GROUPS) {
            List<String> commands =
                    group.commands().stream().filter(remaining::contains).toList();
            remaining.removeAll(commands);
            text.append(section(program, group.heading(), commands, nameWidth));
        }
        return text + section(program, "Other commands", remaining, nameWidth);
    }

    /** Picocli's own command list would align each group separately. */
    private static String section(Help program, String heading, List<String> commands, int nameWidth) {
        if (commands.isEmpty()) {
            return "";
        }
        int width = program.commandSpec().usageMessage().width();
        TextTable table = TextTable.forColumns(
                program.colorScheme(),
                new Column(nameWidth, INDENT, Overflow.SPAN),
                new Column(width - nameWidth, INDENT, Overflow.WRAP));
        for (String name : commands) {
            Help command = Objects.requireNonNull(program.subcommands().get(name));
            UsageMessageSpec usage = command.commandSpec().usageMessage();
            String summary = String.join(" ", usage.header().length > 0 ? usage.header() : usage.description());
            table.addRowValues(
                    program.colorScheme().commandText(name),
                    program.colorScheme().text(summary));
        }
        return "\n" + heading + ":\n" + table;
    }
}

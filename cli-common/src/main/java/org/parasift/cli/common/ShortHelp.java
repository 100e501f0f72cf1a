package org.parasift.cli.common;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Reduces the help of a command to what {@code -h} shows: the common options with the first sentence of their descriptions, and the
 * first examples. The result fits in 40 lines of 80 columns.
 */
final class ShortHelp {
    private static final Map<String, Selection> SELECTIONS = Map.ofEntries(
            select("parasift", 4),
            select(
                    "clean",
                    5,
                    "--any-topic",
                    "--topic-threshold",
                    "--output",
                    "--out-dir",
                    "--to",
                    "--text-column",
                    "--learn-templates",
                    "--report",
                    "--model"),
            select("templates", 3, "--output", "--text-column", "--model"),
            select("classify", 4, "--any-topic", "--output", "--to", "--text-column", "--segments", "--model"),
            select("explain", 3, "--any-topic", "--id", "--paragraph", "--reasons", "--output", "--model"),
            select("restore", 4, "--removed", "--output", "--out-dir"),
            select(
                    "spark",
                    2,
                    "--any-topic",
                    "--to",
                    "--text-column",
                    "--learn-templates",
                    "--skip-off-topic",
                    "--resume",
                    "--model"),
            select(
                    "train",
                    3,
                    "--output",
                    "--predictions",
                    "--report",
                    "--text-column",
                    "--label-column",
                    "--multi-label",
                    "--drop-label",
                    "--model",
                    "--any-topic",
                    "--topic-threshold"),
            select(
                    "predict",
                    2,
                    "--model",
                    "--output",
                    "--to",
                    "--text-column",
                    "--all-probabilities",
                    "--threshold",
                    "--most-doubtful"),
            select("tokenize", 3, "--output", "--to", "--text-column"),
            select("train-topic", 2, "--output", "--topic", "--label-column", "--recall", "--model"),
            select("train-markup", 1, "--output"),
            select("adapt", 2, "--unlabelled", "--output", "--any-topic", "--model"),
            select("label", 4, "--output", "--any-topic", "--sample", "--blind", "--port", "--no-browser"),
            select("agree", 2, "--output"),
            select(
                    "evaluate",
                    2,
                    "--model",
                    "--predictions",
                    "--threshold",
                    "--any-topic",
                    "--report",
                    "--json",
                    "--text-column",
                    "--label-column"),
            select("compare", 2, "--any-topic", "--json", "--by"),
            select(
                    "tune",
                    3,
                    "--min-precision",
                    "--min-recall",
                    "--min-kept",
                    "--cost",
                    "--output",
                    "--model",
                    "--any-topic"),
            select("inspect", 3, "--features", "--json"),
            select("help", 2),
            select("completion", 2),
            select("man", 2));

    /** The commands that only {@code parasift --help} lists. */
    private static final Set<String> UNCOMMON_COMMANDS = Set.of("train-markup", "bench", "help", "completion", "man");

    private static final String EXAMPLES = "Examples:";

    /** How many of a command's examples to show, and which options in which order. */
    private record Selection(int examples, List<String> options) {}

    private ShortHelp() {}

    private static Map.Entry<String, Selection> select(String command, int examples, String... options) {
        return Map.entry(command, new Selection(examples, List.of(options)));
    }

    /** Shortens the help of the program or one of its commands. A command without a selection keeps its full help. */
    static void applyTo(CommandSpec command) {
        Selection selection = SELECTIONS.get(command.name());
        if (selection == null) {
            return;
        }
        List<OptionSpec> options = selection.options().stream()
                .map(name -> abridged(Objects.requireNonNull(command.findOption(name), name)))
                .toList();
        UsageMessageSpec usage = command.usageMessage();
        usage.footer("", examples(usage, selection.examples()), "", pointer(command));
        Map<String, IHelpSectionRenderer> sections = new LinkedHashMap<>(usage.sectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_PARAMETER_LIST, help -> parameters(help, options));
        sections.put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, help -> options(help, options));
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> CommandGroups.list(help, UNCOMMON_COMMANDS));
        sections.remove(UsageMessageSpec.SECTION_KEY_EXIT_CODE_LIST_HEADING);
        sections.remove(UsageMessageSpec.SECTION_KEY_EXIT_CODE_LIST);
        usage.sectionMap(sections);
    }

    /** Copies an option for display, without its aliases and with only the first sentence of its description. */
    private static OptionSpec abridged(OptionSpec option) {
        String[] names = option.names();
        return option.toBuilder()
                .names(Stream.of(names).limit(names[0].startsWith("--") ? 1 : 2).toArray(String[]::new))
                .description(String.join(" ", option.description()).replaceFirst("\\. .*", "."))
                .build();
    }

    /** Returns the heading and the first examples of a footer, without the notes that precede them. */
    private static String examples(UsageMessageSpec usage, int count) {
        return String.join("\n", usage.footer())
                .lines()
                .dropWhile(line -> !line.equals(EXAMPLES))
                .limit(1L + count)
                .collect(Collectors.joining("\n"));
    }

    private static String pointer(CommandSpec command) {
        return command.parent() == null
                ? "Run 'parasift COMMAND -h' for options, or 'parasift --help' for all commands."
                : "Run '" + command.qualifiedName() + " --help' for all options and details.";
    }

    private static String parameters(Help help, List<OptionSpec> options) {
        return help.parameterList(
                help.commandSpec().positionalParameters(), layout(help, options), help.parameterLabelRenderer());
    }

    private static String options(Help help, List<OptionSpec> options) {
        if (options.isEmpty()) {
            return "";
        }
        return "\nCommon options:\n"
                + help.optionListExcludingGroups(options, layout(help, options), null, help.parameterLabelRenderer());
    }

    /** Returns an empty table whose first columns are only as wide as the names shown. */
    private static Help.Layout layout(Help help, List<OptionSpec> options) {
        return help.createDefaultLayout(options, help.commandSpec().positionalParameters(), help.colorScheme());
    }
}

package org.parasift.cli.common;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Lays out the help of a command: a short synopsis, the common options, then the others by group. Picocli's argument groups
 * cannot do this, because they also change how options are parsed and cannot span mixins. {@link CommandGroups} lists the
 * commands, and {@link ShortHelp} selects what {@code -h} shows. Internal to the command line.
 */
public final class HelpLayout {
    /** The most common options, which precede a command's own. */
    private static final List<String> FIRST = List.of("--output", "--out-dir", "--to", "--model");

    private static final List<Group> GROUPS = List.of(
            new Group(
                    "Topic options",
                    "--any-topic --topic-threshold --keep-ids --keep-articles-with --drop-ids --skip-off-topic --rejects"),
            new Group("Boilerplate options", "--learn-templates --templates --drop-threshold --drop-label"),
            new Group("Web page options", "--markdown --body-only --text-only --markup-model"),
            new Group("Phrase rules", "--keep --drop --keep-file --drop-file"),
            new Group("Training options", "--trainer --trainer-config --recipe --vectors --compact --calibration"),
            new Group("Sentence encoder options", "--encoder --encoder-prefix"),
            new Group(
                    "Input options",
                    "--from --encoding --whole --na-is-label --strict --lenient --largest-record --largest-ratio"),
            new Group(
                    "Column names",
                    "--text-column --id-column --label-column --article-column --paragraph-column --site-column --kind-column --sure-column"),
            new Group("Large inputs", "--threads --resume"),
            new Group("General options", "--help --version"));

    private static final String EMPTIES =
            "By default, articles that are not about geopolitics are emptied. Add --any-topic to keep them and remove"
                    + " only their spam paragraphs.";

    private static final String CLEANING_EMPTIES =
            "In cleaning, articles that are not about geopolitics are emptied by default. Add --any-topic to keep them"
                    + " and remove only their spam paragraphs.";

    private static final String LABELS_AS_SPAM =
            "The built-in model labels every paragraph as spam in articles that are not about geopolitics. Add"
                    + " --any-topic to turn this topic filter off.";

    /** What the topic filter does in each command that applies it. New users do not expect it, so the help starts with it. */
    private static final Map<String, String> TOPIC_NOTICES = Map.of(
            "parasift", CLEANING_EMPTIES,
            "clean", EMPTIES,
            "spark", EMPTIES,
            "classify", LABELS_AS_SPAM,
            "explain", LABELS_AS_SPAM,
            "label", LABELS_AS_SPAM,
            "evaluate", LABELS_AS_SPAM,
            "compare", LABELS_AS_SPAM,
            "tune", LABELS_AS_SPAM);

    /** The options that a command inherits from {@link ModelOption} only to explain why it refuses them. */
    private static final Map<String, List<String>> REFUSED = Map.of(
            "predict",
            List.of("--templates", "--drop-threshold"),
            "train",
            List.of("--templates"),
            "adapt",
            List.of("--encoder"),
            "spark",
            List.of("--encoder"),
            "tune",
            List.of("--drop-threshold"));

    /** A heading and the space-separated names of its options. */
    private record Group(String heading, String options) {}

    private HelpLayout() {}

    /** Applies the layout to the program or one of its commands. */
    public static void applyTo(CommandLine command) {
        UsageMessageSpec usage = command.getCommandSpec().usageMessage();
        usage.sortOptions(false)
                .abbreviateSynopsis(true)
                .longOptionsMaxWidth(24)
                .descriptionHeading("")
                .parameterListHeading("%nParameters:%n")
                .commandListHeading("");
        addTopicNotice(command.getCommandSpec());
        Map<String, CommandLine.IHelpSectionRenderer> sections = new LinkedHashMap<>(usage.sectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_HEADER, help -> "");
        sections.put(UsageMessageSpec.SECTION_KEY_DESCRIPTION, help -> "\n" + help.header() + help.description());
        sections.put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, HelpLayout::options);
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> CommandGroups.list(help, List.of()));
        usage.sectionMap(sections);
    }

    /** Reduces the help of a command, once it is laid out, to what {@code -h} shows. */
    public static void shorten(CommandLine command) {
        ShortHelp.applyTo(command.getCommandSpec());
    }

    /** Makes the notice the first paragraph of the description, so that the manual page has it too. */
    private static void addTopicNotice(CommandSpec command) {
        String notice = TOPIC_NOTICES.get(command.name());
        if (notice != null) {
            UsageMessageSpec usage = command.usageMessage();
            String description = String.join("%n", usage.description());
            usage.description(description.isEmpty() ? notice : notice + "%n%n" + description);
        }
    }

    private static String options(Help help) {
        StringBuilder text = new StringBuilder();
        groups(help.commandSpec()).forEach((heading, options) -> {
            text.append('\n').append(heading).append(":\n");
            text.append(help.optionListExcludingGroups(
                    options, help.createDefaultLayout(), null, help.parameterLabelRenderer()));
        });
        return text.toString();
    }

    /** Returns a command's visible options by heading, in display order. */
    public static Map<String, List<OptionSpec>> groups(CommandSpec command) {
        List<OptionSpec> common = new ArrayList<>(command.options());
        List<String> refused = REFUSED.getOrDefault(command.name(), List.of());
        common.removeIf(option -> option.hidden() || refused.contains(option.longestName()));
        Map<String, List<OptionSpec>> groups = new LinkedHashMap<>();
        groups.put("Options", common);
        for (Group group : GROUPS) {
            List<OptionSpec> options = Stream.of(group.options().split(" ", -1))
                    .map(command.optionsMap()::get)
                    .filter(common::contains)
                    .toList();
            common.removeAll(options);
            groups.put(
                    group.heading(), options.stream().map(HelpLayout::described).toList());
        }
        common.sort(Comparator.comparingInt(option -> {
            int place = FIRST.indexOf(option.longestName());
            return place < 0 ? FIRST.size() : place;
        }));
        groups.values().removeIf(List::isEmpty);
        return groups.size() == 1 ? Map.of("Options", groups.values().iterator().next()) : groups;
    }

    /** Replaces picocli's description of the help option, which does not distinguish its two names. */
    private static OptionSpec described(OptionSpec option) {
        return option.usageHelp()
                ? option.toBuilder()
                        .names(option.names()) // the builder would show picocli's placeholders for them
                        .description("Show a summary (-h) or the full help (--help), and exit.")
                        .build()
                : option;
    }
}

package org.parasift.cli.command.help;

import java.util.Locale;
import org.parasift.cli.command.HelpLayout;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Converts a command's help to a manual page in roff. */
final class ManPage {
    private final StringBuilder page = new StringBuilder();

    private ManPage() {}

    /** Returns the page of the program or of a command. */
    static String of(CommandSpec spec) {
        ManPage page = new ManPage();
        page.write(spec);
        return page.page.toString();
    }

    private void write(CommandSpec spec) {
        String name = spec.qualifiedName("-");
        String version = String.join(" ", spec.root().version());
        page.append(".TH " + escape(name.toUpperCase(Locale.ROOT)) + " 1 \"\" \"" + escape(version) + "\"\n");
        section("NAME");
        text(name + " - " + summary(spec));
        section("SYNOPSIS");
        Help help = new Help(spec, Help.defaultColorScheme(Ansi.OFF));
        text(help.synopsis(0).strip().replaceAll("\\s+", " "));
        section("DESCRIPTION");
        text((plain(spec.usageMessage().header()) + " "
                        + plain(spec.usageMessage().description()))
                .strip());
        if (!spec.subcommands().isEmpty()) {
            section("COMMANDS");
            spec.subcommands().forEach((verb, command) -> item(verb, summary(command.getCommandSpec()) + "."));
        }
        if (spec.positionalParameters().stream().anyMatch(parameter -> !parameter.hidden())) {
            section("PARAMETERS");
            spec.positionalParameters().forEach(parameter -> item(parameter.paramLabel(), parameter.description()));
        }
        HelpLayout.groups(spec).forEach((heading, options) -> {
            section(heading.toUpperCase(Locale.ROOT));
            for (OptionSpec option : options) {
                String value = option.arity().max() > 0 ? "=" + option.paramLabel() : "";
                item(String.join(", ", option.names()) + value, option.description());
            }
        });
        section("EXIT STATUS");
        spec.root().usageMessage().exitCodeList().forEach((code, meaning) -> item(code, meaning));
        footer(String.join("\n", spec.usageMessage().footer()));
    }

    /** Fills prose and keeps examples verbatim. */
    private void footer(String text) {
        String[] parts = plain(text).split("\nExamples:\n", 2);
        if (!parts[0].isBlank()) {
            section("NOTES");
            text(parts[0].strip().replace('\n', ' '));
        }
        if (parts.length > 1) {
            section("EXAMPLES");
            page.append(".nf\n");
            parts[1].lines().forEach(example -> text(example.stripLeading()));
            page.append(".fi\n");
        }
    }

    private void section(String title) {
        page.append(".SH ").append(title).append('\n');
    }

    private void item(String term, String... description) {
        page.append(".TP\n.B ").append(escape(term)).append('\n');
        text(plain(description));
    }

    private void text(String text) {
        page.append(escape(text)).append('\n');
    }

    /** Returns a command's one-line summary, without the full stop. */
    static String summary(CommandSpec command) {
        String[] header = command.usageMessage().header();
        return firstSentence(header.length > 0 ? header : command.usageMessage().description());
    }

    /** Returns the first sentence of a description, without the full stop. */
    static String firstSentence(String... description) {
        String all = plain(description);
        int end = all.indexOf(". ");
        return end < 0 ? all.replaceAll("[.]$", "") : all.substring(0, end);
    }

    /** Returns a description without picocli's format codes. */
    private static String plain(String... description) {
        return String.join(" ", description).replace("%%", "%").replace("%n", " ");
    }

    /** Escapes text so that roff interprets none of it. */
    private static String escape(String text) {
        String safe = text.replace("\\", "\\e").replace("-", "\\-");
        return safe.startsWith(".") || safe.startsWith("'") ? "\\&" + safe : safe;
    }
}

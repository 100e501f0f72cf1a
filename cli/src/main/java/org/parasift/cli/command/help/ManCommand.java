package org.parasift.cli.command.help;

import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.common.HelpLayout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;

/** Prints the help as a manual page in roff. */
@Command(name = "man", description = "Prints a manual page in roff format.", footer = """

                Examples:
                  parasift man | man -l -
                  parasift man classify > ~/.local/share/man/man1/parasift-classify.1""")
public final class ManCommand extends BaseCommand {
    @Parameters(arity = "0..1", paramLabel = "COMMAND", description = "The command (default: the overview page).")
    private @Nullable String verb;

    private final StringBuilder page = new StringBuilder();

    @Override
    protected void run() throws IOException {
        write(verb(verb));
        console.out().write(page);
    }

    private void write(CommandSpec command) {
        String name = command.qualifiedName("-");
        String version = String.join(" ", command.root().version());
        page.append(".TH " + escape(name.toUpperCase(Locale.ROOT)) + " 1 \"\" \"" + escape(version) + "\"\n");
        section("NAME");
        text(name + " - " + summary(command));
        section("SYNOPSIS");
        Help help = new Help(command, Help.defaultColorScheme(Ansi.OFF));
        text(help.synopsis(0).strip().replaceAll("\\s+", " "));
        section("DESCRIPTION");
        text((plain(command.usageMessage().header()) + " "
                        + plain(command.usageMessage().description()))
                .strip());
        if (!command.subcommands().isEmpty()) {
            section("COMMANDS");
            command.subcommands().forEach((word, line) -> item(word, summary(line.getCommandSpec()) + "."));
        }
        if (command.positionalParameters().stream().anyMatch(parameter -> !parameter.hidden())) {
            section("PARAMETERS");
            command.positionalParameters().forEach(parameter -> item(parameter.paramLabel(), parameter.description()));
        }
        HelpLayout.groups(command).forEach((heading, options) -> {
            section(heading.toUpperCase(Locale.ROOT));
            for (OptionSpec option : options) {
                String value = option.arity().max() > 0 ? "=" + option.paramLabel() : "";
                item(String.join(", ", option.names()) + value, option.description());
            }
        });
        section("EXIT STATUS");
        command.root().usageMessage().exitCodeList().forEach((code, meaning) -> item(code, meaning));
        footer(String.join("\n", command.usageMessage().footer()));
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

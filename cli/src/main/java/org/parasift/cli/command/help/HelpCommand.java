package org.parasift.cli.command.help;

import org.jspecify.annotations.Nullable;
import org.parasift.cli.command.options.BaseCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints what {@code --help} prints. */
@Command(name = "help", description = "Prints the full help for a command.", footer = """

                Examples:
                  parasift help
                  parasift help classify""")
public final class HelpCommand extends BaseCommand {
    @Parameters(arity = "0..1", paramLabel = "COMMAND", description = "The command (default: list all commands).")
    private @Nullable String verb;

    @Override
    protected void run() {
        CommandLine shown = verb(verb).commandLine();
        shown.usage(shown.getOut(), shown.getColorScheme());
    }
}

package org.parasift.cli.command.help;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.command.ExitCode;
import org.parasift.cli.command.options.BaseCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints the help as a manual page. */
@Command(name = "man", description = "Prints a manual page in roff format.", footer = """

                Examples:
                  parasift man | man -l -
                  parasift man classify > ~/.local/share/man/man1/parasift-classify.1""")
public final class ManCommand extends BaseCommand {
    @Parameters(arity = "0..1", paramLabel = "COMMAND", description = "The command (default: the overview page).")
    private @Nullable String verb;

    @Override
    protected int run() throws IOException {
        console.out().write(ManPage.of(verb(verb)));
        return ExitCode.DONE;
    }
}

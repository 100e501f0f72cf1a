package org.parasift.cli.command;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints the help as a manual page. */
@Command(name = "man", description = "Prints a manual page in roff format.", footer = """

                Examples:
                  parasift man | man -l -
                  parasift man classify > ~/.local/share/man/man1/parasift-classify.1""")
final class ManCommand extends Verb {
    @Parameters(arity = "0..1", paramLabel = "COMMAND", description = "The command (default: the overview page).")
    private @Nullable String verb;

    @Override
    int run() throws IOException {
        console.out().write(ManPage.of(verb(verb)));
        return ExitCode.DONE;
    }
}

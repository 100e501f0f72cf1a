package org.parasift.builder.command;

import java.util.List;
import org.parasift.cli.Parasift;
import org.parasift.cli.common.Console;

/**
 * Runs the maintainers' forms of {@code train}, {@code compare} and {@code train-markup}.
 *
 * <p>Each command's name includes the option for which the launcher starts this module, so that the command lines in its help and
 * its errors lead back here. The plain name is an alias.
 */
public final class BuilderCommands {
    private BuilderCommands() {}

    /** Runs a command, and returns its exit code. */
    public static int run(Console console, String... args) {
        return Parasift.run(
                console,
                List.of(
                        new RebuildCommand().on(console),
                        new DevelopmentCommand().on(console),
                        new MarkupCommand().on(console)),
                args);
    }
}

package org.parasift.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.parasift.cli.command.Verbs;
import org.parasift.cli.common.Console;
import org.parasift.io.internal.output.RecordOutput;

/** Generates the manual pages and shell completions of a distribution from the command definitions. */
final class HelpFiles {
    private HelpFiles() {}

    /** Writes the files to the given folder. */
    public static void main(String[] args) throws IOException {
        Path pages = Files.createDirectories(Path.of(args[0], "man", "man1"));
        write(pages.resolve("parasift.1"), "man");
        for (String verb : Verbs.named()) {
            write(pages.resolve("parasift-" + verb + ".1"), "man", verb);
        }
        Path completions = Files.createDirectories(Path.of(args[0], "completions"));
        for (String shell : new String[] {"bash", "zsh", "fish"}) {
            write(completions.resolve("parasift." + shell), "completion", shell);
        }
    }

    /** Writes the output of a command to a file. */
    private static void write(Path file, String... args) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            Console console = new Console(new RecordOutput(out, file.toString()), System.err, Path.of("."));
            if (Parasift.run(console, args) != 0) {
                throw new IOException("no help for " + file);
            }
        }
    }
}

package org.parasift.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.parasift.cli.command.Verbs;
import org.parasift.cli.common.Console;
import org.parasift.cli.common.Program;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.fit.TooFewRowsException;

/** The command line with all its commands. */
public final class Parasift {
    private Parasift() {}

    /** Runs a command and flushes all its output. */
    static int run(Console console, String... args) {
        if (args.length == 1 && args[0].equals("--version")) {
            return program(console).printVersion();
        }
        Verbs.readAhead(args);
        List<Callable<Integer>> verbs = new ArrayList<>();
        Verbs.named(args).forEach(name -> verbs.add(Verbs.verb(name, console)));
        return run(console, verbs, args);
    }

    /** Runs one of the commands and flushes its output. */
    public static int run(Console console, List<Callable<Integer>> verbs, String... args) {
        return program(console).run(verbs, args);
    }

    private static Program program(Console console) {
        return new Program(
                console, failure -> failure instanceof InputException || failure instanceof TooFewRowsException);
    }
}

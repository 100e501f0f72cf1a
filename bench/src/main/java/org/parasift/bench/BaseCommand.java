package org.parasift.bench;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command of {@code parasift bench}. Its footer lists examples. */
@Command(sortOptions = false, footerHeading = "%nExamples:%n")
abstract class BaseCommand implements Callable<Integer> {
    @Spec
    CommandSpec spec = CommandSpec.create();

    PrintWriter terminal() {
        return spec.commandLine().getOut();
    }

    /** Prints a progress message. */
    void say(String what) {
        spec.commandLine().getErr().println(what);
    }

    void warn(String what) {
        say("warning: " + what);
    }

    /** Fails with a usage error unless the condition holds. */
    void check(boolean holds, String message) {
        if (!holds) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }
}

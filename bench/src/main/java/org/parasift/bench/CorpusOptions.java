package org.parasift.bench;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The size and seed of a generated corpus. */
final class CorpusOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--mb", paramLabel = "N", description = "Corpus size in MB. Default: ${DEFAULT-VALUE}.")
    private int megabytes = 1000;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed. Default: ${DEFAULT-VALUE}.")
    private long seed = 1;

    long bytes() {
        if (megabytes < 1) {
            throw new ParameterException(spec.commandLine(), "--mb " + megabytes + ": expected at least 1");
        }
        return megabytes * 1_000_000L;
    }

    long seed() {
        return seed;
    }
}

package org.parasift.cli.command.training;

import java.nio.file.Path;

/** Names the models that are saved in Tribuo's format. */
final class TribuoTraining {
    static final String SUFFIX = ".tribuo";

    private TribuoTraining() {}

    /** Replaces the suffix {@code .psm} with that of Tribuo's format. */
    static Path file(Path output) {
        return output.resolveSibling(String.valueOf(output.getFileName()).replaceFirst("\\.psm$", SUFFIX));
    }
}

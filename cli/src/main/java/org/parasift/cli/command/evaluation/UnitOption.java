package org.parasift.cli.command.evaluation;

import picocli.CommandLine.Option;

/** Selects the sampling unit of confidence bounds and tests. */
final class UnitOption {
    enum Unit {
        /** Articles, with near-duplicates merged. */
        ARTICLE,
        /** Sites, if the data names at least two. */
        SITE
    }

    @Option(
            names = "--by",
            paramLabel = "UNIT",
            description = "Sampling unit: site or article (default: site if the data names several). With article,"
                    + " results apply only to new articles from the same sites.")
    private Unit unit = Unit.SITE;

    boolean isSite() {
        return unit == Unit.SITE;
    }
}

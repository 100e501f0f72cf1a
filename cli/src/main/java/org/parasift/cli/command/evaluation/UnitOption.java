package org.parasift.cli.command.evaluation;

import org.parasift.train.corpus.Corpus;
import org.parasift.train.internal.data.SamplingUnits;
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

    SamplingUnits of(Corpus corpus) {
        return SamplingUnits.of(corpus, unit == Unit.SITE);
    }
}

package org.parasift.cli.common.options;

import org.parasift.classify.ArticleCleaner;
import picocli.CommandLine.Option;

/** The option that turns off the removal of segments. */
public final class WholeLinesOption {
    @Option(
            names = "--whole-lines",
            description = "Remove only complete lines. By default, boilerplate inside a line is removed too.")
    private boolean wholeLines;

    public boolean isSet() {
        return wholeLines;
    }

    public ArticleCleaner applyTo(ArticleCleaner cleaner) {
        return wholeLines ? cleaner.wholeLines() : cleaner;
    }

    /** Identifies the option in the checkpoint of an interrupted run. */
    public String text() {
        return wholeLines ? " whole-lines" : "";
    }
}

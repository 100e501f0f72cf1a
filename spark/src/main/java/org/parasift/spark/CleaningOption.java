package org.parasift.spark;

import java.util.EnumSet;
import java.util.Set;

/** The switches that a job or stage sends to its executors with the model. */
enum CleaningOption {
    /** Removes only complete lines. */
    WHOLE_LINES,
    /** Fills the column {@code spans}, which takes the time to find the reasons. */
    SPANS,
    /** Writes the cleaned text of HTML as Markdown. */
    MARKDOWN;

    static Set<CleaningOption> of(boolean wholeLines, boolean spans, boolean markdown) {
        Set<CleaningOption> options = EnumSet.noneOf(CleaningOption.class);
        if (wholeLines) {
            options.add(WHOLE_LINES);
        }
        if (spans) {
            options.add(SPANS);
        }
        if (markdown) {
            options.add(MARKDOWN);
        }
        return options;
    }
}

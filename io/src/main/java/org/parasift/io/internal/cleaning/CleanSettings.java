package org.parasift.io.internal.cleaning;

import org.jspecify.annotations.Nullable;

/**
 * What a cleaning job does besides applying its {@link ArticleRules}.
 *
 * @param least an article stays whole if a smaller fraction of it would remain
 * @param results whether a table gets the columns with each article's outcome
 * @param resume whether to continue an interrupted run
 * @param anyway whether to keep the files of a folder that were written with other settings
 * @param requestField the field with a record's {@link ClientRequest}
 */
public record CleanSettings(
        @Nullable Double least,
        boolean results,
        boolean csvSafe,
        boolean skipOffTopic,
        boolean learnTemplates,
        boolean markDuplicates,
        boolean resume,
        boolean anyway,
        @Nullable String requestField) {
    /** Describes a run for its checkpoint, given its format, its input and rules, and its rejects. */
    String describe(String format, String settings, String otherOutputs) {
        return "clean " + format + " " + settings + (least == null ? "" : " keep " + least)
                + (results ? " results" : "") + (csvSafe ? " safe" : "") + (skipOffTopic ? " skip" : "")
                + otherOutputs + (learnTemplates ? " learn-templates" : "") + (markDuplicates ? " duplicates" : "");
    }
}

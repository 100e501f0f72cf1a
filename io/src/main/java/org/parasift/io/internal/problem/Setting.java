package org.parasift.io.internal.problem;

/** Something that a user can set, and that a remedy may therefore mention. A {@link Wording} gives it a name. */
public enum Setting {
    TEXT_COLUMN,
    TEXT_FIELD,
    ID_COLUMN,
    ARTICLE_COLUMN,
    PARAGRAPH_COLUMN,
    LABEL_COLUMN,
    KIND_COLUMN,
    SURE_COLUMN,
    SITE_COLUMN,
    FEATURE_COLUMN,
    INPUT_FORMAT,
    OUTPUT_FORMAT,
    ENCODING,
    LENIENT,
    STRICT,
    LARGEST_RECORD,
    LARGEST_RATIO,
    JVM_OPTION,
    NA_IS_LABEL,
    MULTI_LABEL,
    LABEL_SEPARATOR,
    DROP_LABEL,
    FROM_SCRATCH,
    STARTING_MODEL,
    HELD_OUT,
    TOPIC_THRESHOLD,
    RECALL,
    ANYWAY
}

package org.parasift.io.internal.problem;

import java.util.Optional;

/** Something that a user can set, and that a remedy may therefore mention. A {@link Wording} gives it a name. */
public enum Setting implements Phrase {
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
    ANYWAY;

    /** The remedy for a lack of memory. */
    public static final Phrase LARGER_HEAP =
            Phrase.of("increase the heap size with ").plus(JVM_OPTION.with("-Xmx8g"));

    /** Mentions the setting with a number or a keyword, such as {@code csv}. */
    public Phrase with(String value) {
        return new Assignment(this, new Value(value, false));
    }

    /** Mentions the setting with a name from the user's data, which may be empty. */
    public Phrase naming(String name) {
        return new Assignment(this, new Value(name, true));
    }

    @Override
    public Optional<String> in(Wording wording) {
        return wording.name(this, Optional.empty());
    }
}

package org.parasift.classify;

import java.util.Locale;

/** Summarizes what cleaning does to an article as a whole. */
public enum Outcome {
    /** At least half of the text is kept. */
    USUAL,
    /** Every paragraph is removed. */
    EMPTIED,
    /** More than half of the text is removed. */
    MOSTLY_DROPPED,
    /** The article is kept because too little would remain; see {@link ArticleCleaner#keepAtLeast}. */
    KEPT_WHOLE,
    /** The article is kept because the model was not trained on its language. */
    UNKNOWN_LANGUAGE,
    /** The text is removed because it is an error, bot-check or region-block page rather than an article. */
    ERROR_PAGE,
    /** The article is kept because it was decoded with the wrong charset, such as UTF-8 read as Latin-1. */
    WRONG_CHARSET;

    /** {@return the name used in JSONL and Spark output, such as <code>mostly-dropped</code>} */
    public String field() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

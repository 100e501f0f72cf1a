package org.parasift.classify;

import java.util.List;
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

    /**
     * Derives the outcome from an article's predictions.
     *
     * @param verdicts one prediction per paragraph or segment
     * @param keepAtLeast the minimum fraction of characters that must remain
     * @return the outcome
     */
    public static Outcome of(List<Verdict> verdicts, double keepAtLeast) {
        long all = 0;
        long dropped = 0;
        boolean errorPage = false;
        boolean garbled = false;
        boolean unknown = !verdicts.isEmpty();
        for (Verdict verdict : verdicts) {
            int chars = verdict.paragraph().length();
            all += chars;
            dropped += verdict.decision() == Decision.DROP ? chars : 0;
            errorPage |= verdict.basis() == Basis.ERROR_PAGE;
            garbled |= verdict.basis() == Basis.WRONG_CHARSET;
            unknown &= verdict.basis() == Basis.UNKNOWN_LANGUAGE;
        }
        if (garbled) {
            return WRONG_CHARSET;
        }
        if (unknown) {
            return UNKNOWN_LANGUAGE;
        }
        if (all - dropped < keepAtLeast * all) {
            return KEPT_WHOLE;
        }
        if (2 * dropped <= all) {
            return USUAL;
        }
        return errorPage ? ERROR_PAGE : dropped == all ? EMPTIED : MOSTLY_DROPPED;
    }

    /** {@return the name used in JSONL and Spark output, such as <code>mostly-dropped</code>} */
    public String field() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

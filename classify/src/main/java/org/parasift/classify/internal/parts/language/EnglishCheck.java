package org.parasift.classify.internal.parts.language;

import org.parasift.features.internal.page.AnalyzedPage;

/** Tells English from all other languages, including unknown ones. Allocates nothing. Owned by one thread. */
public interface EnglishCheck {
    /** Measures how much of a text is English, from a bounded sample. The result is valid until the next call. */
    LanguageMix measure(char[] text, int from, int to);

    /** Does the same for the first characters of an open page, whose tokens it may use. */
    default LanguageMix measure(AnalyzedPage page, int length) {
        return measure(page.chars(), 0, length);
    }

    /** Returns whether a short text is more likely in another language than in English. Names often are. */
    boolean isProbablyOther(char[] text, int from, int to);
}

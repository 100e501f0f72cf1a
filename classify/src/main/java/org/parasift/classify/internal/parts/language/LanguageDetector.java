package org.parasift.classify.internal.parts.language;

import java.util.List;
import java.util.function.UnaryOperator;

/** Identifies the language of a text for a news model. Implementations are immutable and thread-safe. */
public interface LanguageDetector {
    /** The code of English. */
    String ENGLISH = LanguageIdentifier.ENGLISH;

    /** The result for a text that is too short, mixed, or in a language that the detector does not know. */
    String UNKNOWN = LanguageIdentifier.UNDETERMINED;

    /** Returns the ISO 639-1 code of a text's language, its ISO 639-3 code if it has none, or {@link #UNKNOWN}. */
    String identify(String text);

    /** Identifies a text's language or, failing that, returns the code of the group that it clearly belongs to. */
    default String identify(String text, List<LanguageGroup> groups) {
        return identify(text);
    }

    /** Returns {@link #identify(String, List)} as a function that keeps its buffers, for one thread. */
    default UnaryOperator<String> identifier(List<LanguageGroup> groups) {
        return text -> identify(text, groups);
    }

    /** Creates the faster test for English, with the buffers for one thread. */
    EnglishCheck englishCheck();
}

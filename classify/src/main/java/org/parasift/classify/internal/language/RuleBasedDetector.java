package org.parasift.classify.internal.language;

import org.parasift.classify.internal.text.LanguageCheck;
import org.parasift.classify.internal.text.LanguageIdentifier;
import org.parasift.token.Tokens;

/**
 * Identifies languages by hand-written rules, for models without a learned identifier.
 *
 * @param check tells English from other languages
 */
public record RuleBasedDetector(LanguageCheck check) implements LanguageDetector {
    @Override
    public String identify(String text) {
        return LanguageIdentifier.identify(text);
    }

    @Override
    public boolean isOtherLanguage(char[] text, int from, int to, Tokens scratch) {
        return check.isUnknown(text, from, to, scratch);
    }
}

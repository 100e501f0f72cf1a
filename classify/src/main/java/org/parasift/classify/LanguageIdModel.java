package org.parasift.classify;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/**
 * A trained language identifier, which is part of the built-in model. Immutable and thread-safe. To identify a text's
 * language with any news model, call {@link ParagraphClassifier#identifyLanguage}.
 */
public abstract class LanguageIdModel {
    /** Creates an identifier. Only Parasift may extend this class. */
    protected LanguageIdModel() {}

    /** {@return the codes of the languages that it knows, sorted: ISO 639-1, or ISO 639-3 for a language without one} */
    public abstract List<String> languages();

    /**
     * Identifies the language of a text. English quotations and notices are ignored if most of it is in another language.
     *
     * @param text the text
     * @return one of the {@link #languages()}, or {@code und} if the text is too short, mixed or in an unknown language
     */
    public abstract String identify(String text);

    /**
     * Stores the identifier without the rest of its model, for {@link ModelFile#readLanguageIdModel}.
     *
     * @param out the destination, which stays open
     * @throws IOException if writing fails
     */
    public abstract void write(OutputStream out) throws IOException;
}

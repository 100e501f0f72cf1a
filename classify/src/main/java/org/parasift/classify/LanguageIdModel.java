package org.parasift.classify;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import org.parasift.classify.internal.parts.language.LanguageSection;
import org.parasift.classify.internal.parts.language.LearnedDetector;

/**
 * A trained language identifier, which is part of the built-in model. Immutable and thread-safe. To identify a text's
 * language with any news model, call {@link ParagraphClassifier#identifyLanguage}.
 */
public final class LanguageIdModel {
    private final LearnedDetector detector;

    LanguageIdModel(LearnedDetector detector) {
        this.detector = detector;
    }

    /**
     * Reads an identifier that {@link #write} has stored.
     *
     * @param in the source, which is read to its end and stays open
     * @return the identifier
     * @throws IOException if reading fails
     * @throws ModelFormatException if the data is not a language identifier that this version supports
     */
    public static LanguageIdModel read(InputStream in) throws IOException {
        return new LanguageIdModel(LanguageSection.readFile(in.readAllBytes()));
    }

    /**
     * Stores the identifier without the rest of its model.
     *
     * @param out the destination, which stays open
     * @throws IOException if writing fails
     */
    public void write(OutputStream out) throws IOException {
        LanguageSection.writeFile(detector, out);
    }

    /** {@return the codes of the languages that it knows, sorted: ISO 639-1, or ISO 639-3 for a language without one} */
    public List<String> languages() {
        return detector.codes();
    }

    /**
     * Identifies the language of a text. English quotations and notices are ignored if most of it is in another language.
     *
     * @param text the text
     * @return one of the {@link #languages()}, or {@code und} if the text is too short, mixed or in an unknown language
     */
    public String identify(String text) {
        return detector.identify(text);
    }

    LearnedDetector detector() {
        return detector;
    }
}

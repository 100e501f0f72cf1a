package org.parasift.classify.internal.parts.rules;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.parasift.token.Tokenizer;

/**
 * Recognizes a title or caption that returns in another case, with other punctuation, or with a label. Only a label that
 * is set off from the text counts, because any other word may change the meaning, as in "Sudan" and "South Sudan".
 */
final class NearCopies {
    /** The lengths of a line and its near-copy differ by at most this many characters. */
    static final int MAX_DIFFERENCE = 24;

    private static final int MIN_LENGTH = 30;

    /** Matches {@code Photo: }, {@code Andes Daily | } and the start of {@code Camera IconSoldiers}, but no dateline. */
    private static final Pattern LABEL = Pattern.compile("\\D{1,20}?(?:: | \\| |(?<=\\p{Ll}{3})(?=\\p{Lu}))");

    /** Matches a final {@code - Andes Daily} or {@code (AFP)}. */
    private static final Pattern SOURCE = Pattern.compile("(?: [-–—|] | \\()\\p{Lu}[^\\d.]{1,20}$");

    /** Signs, question marks and the punctuation within numbers are part of the meaning. */
    private static final Pattern PUNCTUATION = Pattern.compile("[\\p{Pi}\\p{Pf}\"',.;:](?!\\d)");

    private NearCopies() {}

    /** Tests whether a line says nothing that the line above it does not. */
    static boolean repeats(String line, String above) {
        String original = normalized(above);
        if (original.length() < MIN_LENGTH) {
            return false;
        }
        if (normalized(line).equals(original)
                || normalized(SOURCE.matcher(line).replaceFirst("")).equals(original)) {
            return true;
        }
        // A caption that returns behind a label may be cut after a word.
        Matcher label = LABEL.matcher(line);
        String rest = label.lookingAt() ? normalized(line.substring(label.end())) : "";
        return rest.length() >= MIN_LENGTH && (original + " ").startsWith(rest + " ");
    }

    private static String normalized(String line) {
        return PUNCTUATION.matcher(Tokenizer.fold(line)).replaceAll("");
    }
}

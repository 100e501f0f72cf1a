package org.parasift.io.internal.field;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * Compares a text with another field of its record, which may hold the whole article.
 *
 * <pre>
 * text: Talks resu…       content: Talks resumed on …     a teaser: it is cut
 * text: Envoys meet.      body: Talks resumed on …        a teaser: a line or two beside a body
 * text: They left.        body: … They left. …            perhaps: it is a sentence of the article
 * text: Talks resumed …   raw_text: Menu␊Talks resumed …  perhaps: it is the cleaned article
 * </pre>
 *
 * @param name the name of the other field
 * @param whole the value of that field
 */
public record Teaser(String text, String name, String whole) {
    /** An uncut text is much shorter if the other is twice as long and has at least this many more chars. */
    private static final int MIN_GAIN = 200;

    private static final int MAX_SUMMARY_CHARS = 500;

    /** The number of chars that a headline and a byline may take before the opening of an article. */
    private static final int HEADING_CHARS = 200;

    /** The number of chars by which one end of a text is recognized. */
    private static final int END_CHARS = 30;

    private static final Pattern TEXT_NAME = Pattern.compile("(?<!con)text|body|content|article|story|full|html");

    /** Names of an article's own text. Others, such as {@code article} and {@code raw_text}, may hold a context or a source. */
    private static final Pattern BODY_NAME = Pattern.compile(
            "(?:article|story|news|post|main|full)*+(?:body|text|contents?)++(?:full|rendered|:encoded)?|full(?:article|story)");

    private static final Pattern CUT = Pattern.compile("(?i)(?:…|\\.\\.\\.|\\[\\+\\d+ chars)\\W*+(?:read more\\W*+)?$");
    private static final Pattern DATA = Pattern.compile("(?:\\[\\s*+)?\\{");
    private static final Pattern TAG = Pattern.compile("<[^<>]*+>");
    private static final Set<Integer> CLOSING =
            Set.of((int) Character.OTHER_PUNCTUATION, (int) Character.FINAL_QUOTE_PUNCTUATION);

    /** Returns whether a field with this name is worth comparing. */
    public static boolean mayHoldWhole(String name) {
        return TEXT_NAME.matcher(Field.plain(name)).find() || TextField.isName(name);
    }

    /** Returns whether the other field is much longer. Markup always is, so it counts only if the text is empty or cut. */
    boolean isPossible() {
        if (whole.startsWith("http")) {
            return false;
        }
        if (text.isBlank() || hasCutMark(text)) {
            return whole.length() >= Math.max(MIN_GAIN / 2, text.length() * 5 / 4);
        }
        return isMuchShorterThan(whole)
                && !isMarkup()
                && !Field.plain(name).contains("html")
                && !TextField.isFormat(name);
    }

    /** Returns whether the text visibly breaks off, and the other field does not. */
    public boolean isCut() {
        String part = text.strip();
        if (part.isEmpty() || !isPossible() || hasCutMark(whole)) {
            return false;
        }
        if (hasCutMark(part)) {
            String start = part.substring(0, Math.min(END_CHARS, part.length() / 2));
            return !whole.contains(end(part)) && (whole.contains(start) || hasBodyName());
        }
        String rest = whole.stripLeading();
        return rest.startsWith(part)
                && part.length() >= MIN_GAIN / 2
                && !CLOSING.contains(Character.getType(part.charAt(part.length() - 1)))
                && !rest.substring(part.length()).lines().findFirst().orElse("").isBlank();
    }

    /** Returns whether the text is the opening or a summary of a body, rather than a passage from it. */
    public boolean isSummary() {
        String part = text.strip();
        if (part.isEmpty()
                || part.length() > MAX_SUMMARY_CHARS
                || part.lines().count() > 2
                || !hasBodyName()
                || DATA.matcher(whole).lookingAt()) {
            return false;
        }
        // A whole page has menus and scripts, so only a fragment can be measured.
        String body = !isMarkup()
                ? whole
                : whole.stripLeading().startsWith("<p") ? TAG.matcher(whole).replaceAll("") : "";
        return isMuchShorterThan(body) && body.indexOf(part) <= HEADING_CHARS;
    }

    private boolean hasBodyName() {
        return BODY_NAME.matcher(Field.plain(name)).matches();
    }

    private boolean isMarkup() {
        return whole.stripLeading().startsWith("<");
    }

    private boolean isMuchShorterThan(String other) {
        return other.length() >= text.length() + Math.max(text.length(), MIN_GAIN);
    }

    private static boolean hasCutMark(String value) {
        return CUT.matcher(end(value)).find();
    }

    private static String end(String value) {
        return value.substring(Math.max(0, value.length() - END_CHARS));
    }
}

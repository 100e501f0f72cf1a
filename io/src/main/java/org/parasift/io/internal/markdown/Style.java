package org.parasift.io.internal.markdown;

/**
 * The inline markup of a character.
 *
 * @param flags the sum of {@link #ITALIC}, {@link #BOLD} and {@link #CODE}, where they apply
 * @param href the link's target as the page gives it, or an empty string
 */
record Style(int flags, String href) {
    static final int ITALIC = 1;
    static final int BOLD = 2;
    static final int CODE = 4;
    static final Style PLAIN = new Style(0, "");

    boolean has(int flag) {
        return (flags & flag) != 0;
    }

    Style with(int flag) {
        return has(flag) ? this : new Style(flags | flag, href);
    }

    /** Returns the style of this whitespace between two characters. No markup starts or ends with whitespace. */
    Style between(Style before, Style after) {
        int shared = before.flags & after.flags & (flags | ~CODE);
        String link = before.href.equals(after.href) ? before.href : "";
        return shared == flags && link.equals(href) ? this : new Style(shared, link);
    }
}

package org.parasift.classify.internal.text.units;

/**
 * Assigns a line, or a part of one, to a unit.
 *
 * @param line the index of the line
 * @param start the offset in the article's text
 * @param end the end offset, exclusive
 * @param unit the index of the unit; for a {@link Role#DEPENDENT} range, that of the line it depends on; otherwise -1
 */
public record SourceRange(int line, int start, int end, Role role, int unit) {
    /** How a range gets its result. */
    public enum Role {
        /** The range's text is part of its unit. */
        CONTENT,
        /** The range is not scored, and stays as long as any part of another line does. It can depend on several. */
        DEPENDENT,
        /** The user's front matter, which is kept. */
        FRONT_MATTER,
        /** A link or an image without text, or the address of a link that nothing refers to. */
        ADDRESS,
        /** A field that a scraper has put above the page, such as {@code URL Source:}. */
        SCRAPER_FIELD,
        /** Lorem ipsum. */
        FILLER;

        /** Returns whether the role alone determines the result. */
        public boolean isFixed() {
            return this != CONTENT && this != DEPENDENT;
        }
    }
}

package org.parasift.classify.internal.text.markdown;

/**
 * A link, image, emphasis or code span. Offsets are in the source, and ends are exclusive.
 *
 * @param kind the type of inline
 * @param start the start of its opening delimiter
 * @param end the end of its closing delimiter or target; a link or image may end in a later block
 * @param contentStart the start of the text between the delimiters
 * @param contentEnd the end of that text
 * @param destination the address as written, without angle brackets, title or line breaks; empty for emphasis and code
 * @param definition the index in {@link Markdown#blocks()} of the definition that a reference uses, otherwise -1
 */
public record Inline(
        Kind kind, int start, int end, int contentStart, int contentEnd, String destination, int definition) {
    /** The types of inline. */
    public enum Kind {
        /** An inline link, a reference link or an autolink. */
        LINK,
        IMAGE,
        /** Emphasis or strong emphasis. */
        EMPHASIS,
        CODE
    }
}

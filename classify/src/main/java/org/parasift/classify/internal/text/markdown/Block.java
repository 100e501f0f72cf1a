package org.parasift.classify.internal.text.markdown;

/**
 * A leaf block of a Markdown text. Offsets are in the source.
 *
 * @param kind the type of block
 * @param start the first character after the container markers and the indentation of its first line
 * @param end the end of its last line, before the line break; a setext underline, a closing fence and the closing line
 *     of front matter are included
 * @param level a heading's level, otherwise 0
 * @param quoteDepth the number of block quotes around it
 * @param list a number that identifies the innermost list around it, or -1 outside lists
 */
public record Block(Kind kind, int start, int end, int level, int quoteDepth, int list) {
    /** The types of leaf block. */
    public enum Kind {
        PARAGRAPH,
        HEADING,
        THEMATIC_BREAK,
        /** Fenced code. Without a closing fence it runs to the last non-blank line of its container. */
        CODE,
        TABLE,
        FRONT_MATTER,
        /** One link reference definition. */
        DEFINITION
    }
}

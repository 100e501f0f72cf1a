package org.parasift.classify.internal.text.units;

import org.parasift.text.Paragraph;

/**
 * A part of a line, or a line that is not divided.
 *
 * @param line the index of the line or paragraph in the article
 * @param start the offset in the text that was divided
 * @param end the end offset, exclusive
 * @param kind why the line was divided here
 * @param before the gap before the segment
 * @param inside the greatest scores of the gaps within the segment
 * @param after the gap after the segment
 */
public record Segment(int line, int start, int end, Kind kind, Gap before, Gap inside, Gap after) {
    /** The origin of a segment. */
    public enum Kind {
        /** A whole line. */
        LINE,
        /** The text between two literal line breaks, such as a backslash and an n. */
        LITERAL,
        /** A part of a line that is long enough to hold several paragraphs. */
        FLATTENED,
        /** A headline in capitals between the sentences of such a line. */
        CAPITALS,
        /** A part of a flattened line in a language other than English. */
        SENTENCE,
        /** A part of a shorter line that seems to have boilerplate attached. */
        ATTACHED
    }

    /** Returns the segment for a line that is not divided. */
    public static Segment of(Paragraph line) {
        return unscored(line.index(), line.start(), line.end(), Kind.LINE);
    }

    /** Returns the segment for a paragraph that is not divided, with offsets in its own text. */
    public static Segment whole(int paragraph, int length) {
        return unscored(paragraph, 0, length, Kind.LINE);
    }

    /** Returns a segment whose boundaries do not come from the gap model. */
    public static Segment unscored(int line, int start, int end, Kind kind) {
        return new Segment(line, start, end, kind, Gap.LINE_END, Gap.NONE, Gap.LINE_END);
    }

    /** Returns the number of characters. */
    public int length() {
        return end - start;
    }

    /** Returns the segment that extends from this one to the end of a later one in the same line. */
    public Segment through(Segment last) {
        return new Segment(line, start, last.end, kind, before, inside.max(last.inside), last.after);
    }
}

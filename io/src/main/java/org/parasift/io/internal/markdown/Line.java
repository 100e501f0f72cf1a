package org.parasift.io.internal.markdown;

import java.util.List;

/**
 * A line of a page's text, with the markup around and in it.
 *
 * @param end the offset of its line feed in the page's text
 * @param containers the elements around it, from the outermost
 * @param paragraph a number that it shares with the lines from which only a line break separates it
 * @param afterBlank whether the page has an empty line before it
 * @param indent its leading whitespace, if it is code
 * @param source its text before whitespace was collapsed
 * @param runs the styles of the source, in order
 */
record Line(
        int end,
        List<Container> containers,
        int paragraph,
        boolean afterBlank,
        String indent,
        String source,
        List<Run> runs) {
    /** The style from an offset to the next run. */
    record Run(int start, Style style) {}

    /** Returns a line that is a paragraph of its own, without markup. */
    static Line plain(int end) {
        return new Line(end, List.of(), -1 - end, false, "", "", List.of());
    }

    /** Returns this line at another place. */
    Line endingAt(int offset) {
        return new Line(offset, containers, paragraph, afterBlank, indent, source, runs);
    }
}

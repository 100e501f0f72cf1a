package org.parasift.classify.internal.text.markdown;

import java.util.BitSet;
import java.util.List;

/**
 * The structure of a text, read as CommonMark 0.31 with GFM tables. Immutable and thread-safe.
 *
 * <p>Where parsers disagree about a table, the reader follows GitHub's cmark-gfm. The other GFM extensions
 * (strikethrough, task lists and bare URLs) stay text.
 *
 * <p>The visible text is the source without its syntax characters, so entities stay as written. Line breaks, list
 * markers, the bars of table rows, the description of an image and the content of a fence are visible.
 *
 * <p>The input is any scraper's output, often plain text, so these rules differ from the specifications:
 *
 * <ul>
 *   <li>There is no indented code and no HTML. Quotes, list items, headings and thematic breaks start at any
 *       indentation, unless the line continues a paragraph.
 *   <li>Containers, and parentheses in a destination, nest at most 32 deep.
 *   <li>Front matter is recognized, and a table keeps the cells that exceed its header.
 *   <li>Prose is not hidden: see {@code Addresses} for definitions and targets, and {@code Fence} for info strings.
 *   <li>The faults of converters are accepted: see {@code Links}, {@code LooseTargets}, {@code LooseEmphasis},
 *       {@code Autolinks}, {@code Definitions} and {@code Tables}.
 * </ul>
 */
public final class Markdown {
    private final List<Block> blocks;
    private final List<Inline> inlines;
    private final BitSet syntax;

    private Markdown(Source source) {
        Definitions definitions = new Definitions(source);
        blocks = List.copyOf(BlockReader.read(source, definitions));
        inlines = List.copyOf(InlineReader.read(source, blocks, definitions));
        syntax = source.syntax;
    }

    /** Reads any text, in linear time and memory. Lines end in LF, CRLF or CR. */
    public static Markdown read(String text) {
        return new Markdown(new Source(text, true));
    }

    /** Reads without the last two groups of departures, so that the result can be compared with another parser's. */
    static Markdown readStrictly(String text) {
        return new Markdown(new Source(text, false));
    }

    /** Returns the leaf blocks in source order. */
    public List<Block> blocks() {
        return blocks;
    }

    /** Returns the inlines by start, outer before inner. Two inlines are either disjoint or nested. */
    public List<Inline> inlines() {
        return inlines;
    }

    /** Returns whether a reader of the rendered text does not see the source character at {@code offset}. */
    public boolean isSyntax(int offset) {
        return syntax.get(offset);
    }

    /** Returns the first offset of syntax at or after {@code from}, or -1. */
    public int nextSyntax(int from) {
        return syntax.nextSetBit(from);
    }

    /** Returns the first offset at or after {@code from} that is not syntax, which may be the length of the text. */
    public int nextVisible(int from) {
        return syntax.nextClearBit(from);
    }
}

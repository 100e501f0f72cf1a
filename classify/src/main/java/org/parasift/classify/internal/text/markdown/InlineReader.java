package org.parasift.classify.internal.text.markdown;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import org.parasift.classify.internal.text.Punctuation;

/** The second pass: reads the content of paragraphs, headings and table cells, and hides its syntax. */
final class InlineReader {
    private final Source source;
    private final List<Inline> inlines = new ArrayList<>();
    private final CodeSpans codeSpans;
    private final Emphasis emphasis;
    private final Links links;

    /** The offset up to which the text is read. A loose target can move it into a later block. */
    private int position;

    /** The start of the next block that no link may enter. */
    private int limit;

    /** The offset of the last escaped character. */
    private int escaped = -1;

    private InlineReader(Source source, Definitions definitions) {
        this.source = source;
        codeSpans = new CodeSpans(source, inlines);
        emphasis = new Emphasis(source, inlines);
        links = new Links(source, definitions, emphasis, inlines);
    }

    /** Returns the inlines of the blocks, sorted by start. */
    static List<Inline> read(Source source, List<Block> blocks, Definitions definitions) {
        InlineReader reader = new InlineReader(source, definitions);
        int first = 0;
        for (int i = 0; i <= blocks.size(); i++) {
            if (i == blocks.size() || isOpaque(blocks.get(i))) {
                reader.limit =
                        i == blocks.size() ? source.chars.length : blocks.get(i).start();
                blocks.subList(first, i).forEach(reader::readBlock);
                reader.links.forgetOpeners();
                first = i + 1;
            }
        }
        return reader.finish();
    }

    private static boolean isOpaque(Block block) {
        return switch (block.kind()) {
            case CODE, FRONT_MATTER, DEFINITION -> true;
            case PARAGRAPH, HEADING, TABLE, THEMATIC_BREAK -> false;
        };
    }

    private void readBlock(Block block) {
        switch (block.kind()) {
            case PARAGRAPH -> readContent(block.start(), block.end());
            case HEADING -> readHeading(block);
            case TABLE -> readCells(block);
            default -> {}
        }
    }

    private void readHeading(Block heading) {
        int end = heading.end();
        while (end > heading.start() && source.syntax.get(end - 1)) {
            end--;
        }
        readContent(heading.start(), end);
    }

    private void readCells(Block table) {
        int cell = table.start();
        while (cell < table.end()) {
            int end = Tables.cellEnd(source, cell, table.end());
            Tables.hideEscapes(source, cell, end);
            readContent(cell, end);
            cell = end + 1;
        }
    }

    private void readContent(int start, int untrimmedEnd) {
        int end = source.trimEnd(start, untrimmedEnd);
        int at = nextSpecial(Math.max(start, position), end);
        while (at < end) {
            position = readSpecial(at, start, end);
            at = nextSpecial(position, end);
        }
        emphasis.pairFrom(start);
    }

    private int nextSpecial(int from, int end) {
        return Punctuation.next(source.chars, from, end, Punctuation.INLINE_SYNTAX);
    }

    /** Reads what starts at {@code at}, and returns the offset after it. */
    private int readSpecial(int at, int start, int end) {
        return switch (source.chars[at]) {
            case '\\' -> readBackslash(at, end);
            case '`' -> codeSpans.read(at, end);
            case '<' -> readAutolink(at, end);
            case '[' -> {
                links.open(at, at > start && source.chars[at - 1] == '!' && escaped != at - 1);
                yield at + 1;
            }
            case ']' -> links.close(at, start, end, limit);
            default -> emphasis.read(at, start, end);
        };
    }

    private int readBackslash(int at, int end) {
        char[] chars = source.chars;
        if (source.isEscape(at, end)) {
            source.syntax.set(at);
            escaped = at + 1;
            if (chars[escaped] == '\\' && at + 2 < chars.length && Characters.isLineBreak(chars[at + 2])) {
                links.addLineEndBackslash(escaped);
            }
            return at + 2;
        }
        // a hard line break      one\ ␊ two
        if (at + 1 < end && Characters.isLineBreak(chars[at + 1])) {
            source.syntax.set(at);
        }
        return at + 1;
    }

    private int readAutolink(int at, int end) {
        int close = Autolinks.close(source, at + 1, end);
        if (close < 0) {
            return at + 1;
        }
        inlines.add(new Inline(Inline.Kind.LINK, at, close + 1, at + 1, close, source.unwrapped(at + 1, close), -1));
        return close + 1;
    }

    /** Sorts the inlines and hides their delimiters. Emphasis that ends inside a card stays text. */
    private List<Inline> finish() {
        inlines.sort(Comparator.comparingInt(Inline::start));
        List<Inline> nested = new ArrayList<>(inlines.size());
        // From the last inline to the first; the stack holds the outermost ones seen so far, nearest on top.
        Deque<Inline> outermost = new ArrayDeque<>();
        for (int i = inlines.size() - 1; i >= 0; i--) {
            Inline inline = inlines.get(i);
            while (!outermost.isEmpty() && outermost.getFirst().end() <= inline.end()) {
                outermost.pop();
            }
            if (outermost.isEmpty() || outermost.getFirst().start() >= inline.end()) {
                outermost.push(inline);
                nested.add(inline);
                source.hide(inline.start(), inline.contentStart());
                source.hide(inline.contentEnd(), inline.end());
            }
        }
        Collections.reverse(nested);
        return nested;
    }
}

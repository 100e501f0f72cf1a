package org.parasift.classify.internal.text.markdown;

import java.util.ArrayList;
import java.util.List;

/** The open block quotes and list items, and how many of them the current line continues. */
final class Containers {
    /** Deeper markers are text. A blank line continues every list item, so its cost needs a bound. */
    private static final int MAX_DEPTH = 32;

    private static final int MAX_DIGITS = 9;
    private static final int MAX_PADDING = 4;
    private static final int QUOTE = -1;

    private static final class Container {
        /** The indentation of an item's content, or {@code QUOTE}. */
        final int indent;

        final int quoteDepth;
        final int list;
        boolean empty = true;

        /** The bullet or delimiter of the last child if that is a list, otherwise 0. */
        char childMarker;

        int childList;

        Container(int indent, int quoteDepth, int list) {
            this.indent = indent;
            this.quoteDepth = quoteDepth;
            this.list = list;
        }
    }

    private final Source source;
    private final Line line;

    /** The document, then the containers from the outside in. */
    private final List<Container> open = new ArrayList<>();

    private int matched = 1;
    private int lists;

    Containers(Source source, Line line) {
        this.source = source;
        this.line = line;
        open.add(new Container(0, 0, -1));
    }

    /** Consumes the markers of the containers that the line continues, and returns whether it continues all. */
    boolean match(boolean inLeaf) {
        matched = 1;
        while (matched < open.size() && continues(open.get(matched), inLeaf)) {
            matched++;
        }
        return matched == open.size();
    }

    private boolean continues(Container container, boolean inLeaf) {
        if (container.indent == QUOTE) {
            boolean marked = line.first() == '>' && !(inLeaf && line.isDeeplyIndented());
            if (marked) {
                consumeQuoteMarker();
            }
            return marked;
        }
        if (line.isBlank()) {
            return !container.empty;
        }
        boolean indented = line.indent() >= container.indent;
        if (indented) {
            line.consumeIndent(container.indent);
        }
        return indented;
    }

    /** Returns whether a quote or a list item starts at the line's position. */
    boolean startsHere(boolean interruptsParagraph) {
        return matched <= MAX_DEPTH && (line.first() == '>' || listMarkerLength(interruptsParagraph) > 0);
    }

    private int listMarkerLength(boolean interruptsParagraph) {
        int start = line.position();
        int end = line.end();
        int at = start;
        int number = 0;
        while (at < end && at - start < MAX_DIGITS && Characters.isDigit(source.chars[at])) {
            number = 10 * number + source.chars[at++] - '0';
        }
        boolean ordered = at > start;
        if (at == end || (ordered ? ".)" : "-+*").indexOf(source.chars[at]) < 0) {
            return 0;
        }
        at++;
        if (at < end && !Characters.isSpace(source.chars[at])) {
            return 0;
        }
        // a wrapped sentence is no list      ... born in ␊ 1984. He
        if (interruptsParagraph && ((ordered && number != 1) || source.skipSpaces(at, end) == end)) {
            return 0;
        }
        return at - start;
    }

    /** Opens the container that {@link #startsHere} found, and consumes its marker. */
    void open() {
        if (line.first() == '>') {
            addChild();
            consumeQuoteMarker();
            open.add(new Container(QUOTE, quoteDepth() + 1, list()));
        } else {
            openItem();
        }
        matched = open.size();
    }

    private void openItem() {
        closeUnmatched();
        Container parent = innermost();
        int length = listMarkerLength(false);
        char marker = source.chars[line.position() + length - 1];
        if (parent.childMarker != marker) {
            parent.childMarker = marker;
            parent.childList = lists++;
        }
        parent.empty = false;
        int markerEnd = line.indent() + length;
        line.consumeMarker(length);
        int padding = line.isBlank() || line.indent() > MAX_PADDING ? 1 : line.indent();
        line.consumeIndent(padding);
        open.add(new Container(markerEnd + padding, parent.quoteDepth, parent.childList));
    }

    private void consumeQuoteMarker() {
        int marker = line.position();
        line.consumeMarker(1);
        int space = Math.min(1, line.indent());
        line.consumeIndent(space);
        source.hide(marker, marker + 1 + space);
        source.chars[marker] = ' ';
    }

    /** Prepares for a block other than a list item in the innermost container that the line continues. */
    void addChild() {
        closeUnmatched();
        Container parent = innermost();
        parent.empty = false;
        parent.childMarker = 0;
    }

    void closeUnmatched() {
        while (open.size() > matched) {
            open.removeLast();
        }
    }

    int quoteDepth() {
        return innermost().quoteDepth;
    }

    int list() {
        return innermost().list;
    }

    private Container innermost() {
        return open.getLast();
    }
}

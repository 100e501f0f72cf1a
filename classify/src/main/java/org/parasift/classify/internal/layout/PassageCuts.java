package org.parasift.classify.internal.layout;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.markdown.Inline;
import org.parasift.classify.internal.markdown.Markdown;
import org.parasift.classify.internal.segmenter.Piece;
import org.parasift.features.text.Chars;

/**
 * Maps the places where a passage may be divided to the source. No cut lies inside a link or emphasis, except in emphasis
 * that encloses a whole line. Its delimiters and the line's markers then belong to no piece, and stay with what is kept.
 */
final class PassageCuts {
    private final Passage passage;
    private final String source;
    private final Markdown markdown;
    private final MarkdownLines structure;

    /** The outermost inlines that cannot be cut, in order; null until the first cut is tested. */
    private @Nullable List<Inline> whole;

    private int start;
    private int end;

    PassageCuts(Passage passage, String source, Markdown markdown, MarkdownLines structure) {
        this.passage = passage;
        this.source = source;
        this.markdown = markdown;
        this.structure = structure;
    }

    /** Returns whether one piece may end at an index of the visible text, and the next start at another. */
    boolean allows(int pieceEnd, int nextStart) {
        int last = passage.visible().offset(pieceEnd - 1);
        return sourceStart(nextStart) > last && last >= start;
    }

    /** Returns the source offset of a piece, including the syntax that opens before its first character. */
    private int sourceStart(int index) {
        int offset = passage.visible().offset(index);
        List<Inline> inlines = inlines();
        int found = Search.first(inlines, inline -> inline.end() > offset);
        if (found < inlines.size() && inlines.get(found).start() <= offset) {
            return inlines.get(found).start();
        }
        boolean isEscaped = offset > 0 && source.charAt(offset - 1) == '\\' && markdown.isSyntax(offset - 1);
        return isEscaped ? offset - 1 : offset;
    }

    private List<Inline> inlines() {
        if (whole != null) {
            return whole;
        }
        whole = new ArrayList<>();
        boolean isOneLine = passage.lines().size() == 1;
        start = isOneLine ? structure.endOfListMarker(passage.firstLine().index()) : passage.start();
        end = passage.end();
        int firstVisible = passage.visible().offset(0);
        int lastVisible = passage.visible().offset(passage.text().length() - 1);
        if (isOneLine && passage.kind() == Passage.Kind.QUOTATION) {
            while (start < firstVisible && (source.charAt(start) == '>' || source.charAt(start) == ' ')) {
                start++;
            }
        }
        List<Inline> all = markdown.inlines();
        int next = Search.first(all, inline -> inline.start() >= passage.start());
        for (int covered = 0; next < all.size() && all.get(next).start() < passage.end(); next++) {
            Inline inline = all.get(next);
            boolean enclosesLine = inline.contentStart() <= firstVisible && inline.contentEnd() > lastVisible;
            if (isOneLine && enclosesLine && inline.kind() == Inline.Kind.EMPHASIS && whole.isEmpty()) {
                start = inline.contentStart();
                end = inline.contentEnd();
            } else if (inline.start() >= covered) {
                whole.add(inline);
                covered = inline.end();
            }
        }
        return whole;
    }

    /** Returns the source range of each piece: its start, and then its end. */
    int[] ranges(List<Piece> pieces) {
        int[] ranges = new int[2 * pieces.size()];
        for (int i = 1; i < pieces.size(); i++) {
            ranges[2 * i] = sourceStart(pieces.get(i).start());
            ranges[2 * i - 1] = ranges[2 * i];
            while (Chars.isSpace(source.charAt(ranges[2 * i - 1] - 1))) {
                ranges[2 * i - 1]--;
            }
        }
        ranges[0] = start;
        ranges[ranges.length - 1] = end;
        return ranges;
    }
}

package org.parasift.classify.internal.parts.layout;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.markdown.Inline;
import org.parasift.classify.internal.text.markdown.Markdown;
import org.parasift.classify.internal.text.units.Search;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.features.internal.text.Chars;

/**
 * Maps the places where a paragraph may be divided to the source. No cut lies inside a link or emphasis, except in emphasis
 * that encloses a whole line. Its delimiters and the line's markers then belong to no segment, and stay with what is kept.
 */
final class SourceCuts {
    private final VisibleParagraph paragraph;
    private final String source;
    private final Markdown markdown;
    private final MarkdownLines structure;

    /** The outermost inlines that cannot be cut, in order; null until the first cut is tested. */
    private @Nullable List<Inline> whole;

    private int start;
    private int end;

    SourceCuts(VisibleParagraph paragraph, String source, Markdown markdown, MarkdownLines structure) {
        this.paragraph = paragraph;
        this.source = source;
        this.markdown = markdown;
        this.structure = structure;
    }

    /** Returns whether one segment may end at an index of the visible text, and the next start at another. */
    boolean allows(int segmentEnd, int nextStart) {
        int last = paragraph.visible().offset(segmentEnd - 1);
        return sourceStart(nextStart) > last && last >= start;
    }

    /** Returns the source offset of a segment, including the syntax that opens before its first character. */
    private int sourceStart(int index) {
        int offset = paragraph.visible().offset(index);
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
        boolean isOneLine = paragraph.lines().size() == 1;
        start = isOneLine ? structure.endOfListMarker(paragraph.firstLine().index()) : paragraph.start();
        end = paragraph.end();
        int firstVisible = paragraph.visible().offset(0);
        int lastVisible = paragraph.visible().offset(paragraph.text().length() - 1);
        if (isOneLine && paragraph.kind() == VisibleParagraph.Kind.QUOTATION) {
            while (start < firstVisible && (source.charAt(start) == '>' || source.charAt(start) == ' ')) {
                start++;
            }
        }
        List<Inline> all = markdown.inlines();
        int next = Search.first(all, inline -> inline.start() >= paragraph.start());
        for (int covered = 0; next < all.size() && all.get(next).start() < paragraph.end(); next++) {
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

    /** Returns the source range of each segment: its start, and then its end. */
    int[] offsets(List<Segment> segments) {
        int[] offsets = new int[2 * segments.size()];
        for (int i = 1; i < segments.size(); i++) {
            offsets[2 * i] = sourceStart(segments.get(i).start());
            offsets[2 * i - 1] = offsets[2 * i];
            while (Chars.isSpace(source.charAt(offsets[2 * i - 1] - 1))) {
                offsets[2 * i - 1]--;
            }
        }
        offsets[0] = start;
        offsets[offsets.length - 1] = end;
        return offsets;
    }
}

package org.parasift.classify.internal.layout;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.internal.layout.Span.Role;
import org.parasift.classify.internal.segmenter.LiteralBreaks;
import org.parasift.classify.internal.segmenter.Piece;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** Writes an article again with the line breaks that it lacks. */
final class RestoredLines {
    private RestoredLines() {}

    /** Returns an article with a line for each piece of a merged line, or the same one if it has none. */
    static Article of(Article source, UnitLayout layout) {
        List<Paragraph> ranges = new ArrayList<>();
        Span previous = null;
        for (Span span : layout.spans()) {
            Paragraph line = source.paragraphs().get(span.line());
            boolean sameLine = previous != null && previous.line() == span.line();
            if (previous != null && sameLine && isOneParagraph(previous, span, layout)) {
                Paragraph last = ranges.remove(ranges.size() - 1);
                ranges.add(new Paragraph(last.index(), last.block(), last.start(), Math.max(last.end(), span.end())));
            } else {
                ranges.add(new Paragraph(span.line(), line.block(), span.start(), span.end()));
            }
            previous = span;
        }
        return ranges.size() == source.paragraphs().size() ? source : write(source, ranges);
    }

    /** Boilerplate that is attached to an ordinary paragraph does not show a missing line break. */
    private static boolean isOneParagraph(Span first, Span second, UnitLayout layout) {
        if (second.start() < first.end()) {
            return true;
        }
        return first.role() == Role.CONTENT
                && second.role() == Role.CONTENT
                && layout.kind(second.unit()) == Piece.Kind.ATTACHED
                && layout.pieces().get(first.unit()).line()
                        == layout.pieces().get(second.unit()).line();
    }

    /** Takes ranges with the index and block of their line. */
    private static Article write(Article source, List<Paragraph> ranges) {
        StringBuilder text = new StringBuilder(source.text().length() + ranges.size());
        List<Paragraph> lines = new ArrayList<>(ranges.size());
        int block = 0;
        for (int i = 0; i < ranges.size(); i++) {
            Paragraph range = ranges.get(i);
            if (i > 0) {
                Paragraph previous = ranges.get(i - 1);
                boolean blank = previous.index() == range.index()
                        ? LiteralBreaks.isBlankLine(source.text(), previous.end(), range.start())
                        : previous.block() != range.block();
                text.append(blank ? "\n\n" : "\n");
                block += blank ? 1 : 0;
            }
            lines.add(new Paragraph(i, block, text.length(), text.length() + range.length()));
            text.append(source.text(), range.start(), range.end());
        }
        return new Article(source.id(), text.toString(), lines);
    }
}

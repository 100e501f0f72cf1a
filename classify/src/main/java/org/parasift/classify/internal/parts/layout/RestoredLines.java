package org.parasift.classify.internal.parts.layout;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.internal.parts.segmenter.LiteralBreaks;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.classify.internal.text.units.SourceRange;
import org.parasift.classify.internal.text.units.SourceRange.Role;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** Writes an article again with the line breaks that it lacks. */
final class RestoredLines {
    private RestoredLines() {}

    /** Returns an article with a line for each segment of a merged line, or the same one if it has none. */
    static Article of(Article source, UnitLayout layout) {
        List<Paragraph> restored = new ArrayList<>();
        SourceRange previous = null;
        for (SourceRange range : layout.ranges()) {
            Paragraph line = source.paragraphs().get(range.line());
            boolean sameLine = previous != null && previous.line() == range.line();
            if (previous != null && sameLine && isOneParagraph(previous, range, layout)) {
                Paragraph last = restored.removeLast();
                restored.add(
                        new Paragraph(last.index(), last.block(), last.start(), Math.max(last.end(), range.end())));
            } else {
                restored.add(new Paragraph(range.line(), line.block(), range.start(), range.end()));
            }
            previous = range;
        }
        return restored.size() == source.paragraphs().size() ? source : write(source, restored);
    }

    /** Boilerplate that is attached to an ordinary paragraph does not show a missing line break. */
    private static boolean isOneParagraph(SourceRange first, SourceRange second, UnitLayout layout) {
        if (second.start() < first.end()) {
            return true;
        }
        return first.role() == Role.CONTENT
                && second.role() == Role.CONTENT
                && layout.kind(second.unit()) == Segment.Kind.ATTACHED
                && layout.segments().get(first.unit()).line()
                        == layout.segments().get(second.unit()).line();
    }

    /** Takes ranges with the index and block of their line. */
    private static Article write(Article source, List<Paragraph> restored) {
        StringBuilder text = new StringBuilder(source.text().length() + restored.size());
        List<Paragraph> lines = new ArrayList<>(restored.size());
        int block = 0;
        for (int i = 0; i < restored.size(); i++) {
            Paragraph range = restored.get(i);
            if (i > 0) {
                Paragraph previous = restored.get(i - 1);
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

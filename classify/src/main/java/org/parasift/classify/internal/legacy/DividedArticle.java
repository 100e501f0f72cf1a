package org.parasift.classify.internal.legacy;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import org.parasift.classify.internal.parts.segmenter.LiteralBreaks;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * An article with some of its lines cut into pieces.
 *
 * @param source the article as it was given
 * @param pieces in text order; lines that are not divided may be left out
 */
record DividedArticle(Article source, List<Segment> pieces) {
    private static final int CONTEXT_LINES = 1;

    public DividedArticle {
        pieces = List.copyOf(pieces);
    }

    /** Divides the selected lines of an article where a line break is spelled out. */
    public static DividedArticle atLiteralBreaks(Article article, IntPredicate selected) {
        return new DividedArticle(article, LiteralBreaks.segments(article, selected));
    }

    /** Returns whether any line has several pieces. */
    public boolean isDivided() {
        return pieces.stream().anyMatch(piece -> piece.kind() != Segment.Kind.LINE);
    }

    /**
     * Leaves out the lines that are far from any attached boilerplate, except the headline. Scoring whole articles again
     * would make ordinary text a quarter slower. Nothing is left out beside a flattened line.
     */
    DividedArticle withLittleContext() {
        BitSet wanted = new BitSet();
        wanted.set(0);
        for (Segment piece : pieces) {
            if (piece.kind() == Segment.Kind.ATTACHED) {
                wanted.set(Math.max(0, piece.line() - CONTEXT_LINES), piece.line() + CONTEXT_LINES + 1);
            } else if (piece.kind() != Segment.Kind.LINE) {
                return this;
            }
        }
        return new DividedArticle(
                source,
                pieces.stream().filter(piece -> wanted.get(piece.line())).toList());
    }

    /** Returns a new article with each piece on a line of its own. */
    public Article restored() {
        StringBuilder text = new StringBuilder(source.text().length() + pieces.size());
        List<Paragraph> lines = new ArrayList<>(pieces.size());
        int block = 0;
        for (int i = 0; i < pieces.size(); i++) {
            Segment piece = pieces.get(i);
            if (i > 0) {
                boolean blank = isBlankLineBetween(pieces.get(i - 1), piece);
                text.append(blank ? "\n\n" : "\n");
                block += blank ? 1 : 0;
            }
            lines.add(new Paragraph(i, block, text.length(), text.length() + piece.length()));
            text.append(source.text(), piece.start(), piece.end());
        }
        return new Article(source.id(), text.toString(), lines);
    }

    private boolean isBlankLineBetween(Segment first, Segment second) {
        if (first.line() == second.line()) {
            return LiteralBreaks.isBlankLine(source.text(), first.end(), second.start());
        }
        List<Paragraph> lines = source.paragraphs();
        return lines.get(first.line()).block() != lines.get(second.line()).block();
    }
}

package org.parasift.classify.internal.segmenter;

import java.util.ArrayList;
import java.util.List;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * An article with some of its lines cut into pieces.
 *
 * @param source the article as it was given
 * @param pieces at least one for each line, in order
 */
public record DividedArticle(Article source, List<Piece> pieces) {
    public DividedArticle {
        pieces = List.copyOf(pieces);
    }

    /** Returns whether any line has several pieces. */
    public boolean isDivided() {
        return pieces.size() > source.paragraphs().size();
    }

    /** Returns a new article with each piece on a line of its own. */
    public Article restored() {
        StringBuilder text = new StringBuilder(source.text().length() + pieces.size());
        List<Paragraph> lines = new ArrayList<>(pieces.size());
        int block = 0;
        for (int i = 0; i < pieces.size(); i++) {
            Piece piece = pieces.get(i);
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

    private boolean isBlankLineBetween(Piece first, Piece second) {
        if (first.line() == second.line()) {
            return LiteralBreaks.isBlankLine(source.text(), first.end(), second.start());
        }
        List<Paragraph> lines = source.paragraphs();
        return lines.get(first.line()).block() != lines.get(second.line()).block();
    }
}

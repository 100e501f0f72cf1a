package org.parasift.train.news.internal.segments;

import java.util.List;
import org.parasift.classify.Model;
import org.parasift.classify.SegmentRows;
import org.parasift.classify.internal.segmenter.PieceRow;
import org.parasift.classify.internal.segmenter.Segment;

/** Divides articles as a classifier does, and labels their pieces. Owned by one thread. */
final class PieceRows {
    private final SegmentRows rows;

    /**
     * A piece with its numbers of labelled characters.
     *
     * @param cutsSentence whether it starts or ends inside a sentence of the story
     */
    record Row(PieceRow piece, int story, int spam, boolean cutsSentence) {}

    /**
     * The pieces of an article.
     *
     * @param story the number of story characters in the article
     */
    record Extracted(List<Row> rows, int story) {
        /** Leaves out the pieces of ordinary paragraphs. Labels from ground truth are too coarse for those. */
        Extracted merged() {
            return new Extracted(
                    rows.stream()
                            .filter(row -> row.piece.kind() != Segment.Kind.ATTACHED)
                            .toList(),
                    story);
        }

        /** Counts each story character several times. */
        Extracted withStoryWeight(double weight) {
            List<Row> weighted = rows.stream()
                    .map(row -> new Row(row.piece, (int) Math.round(weight * row.story), row.spam, row.cutsSentence))
                    .toList();
            return new Extracted(weighted, (int) Math.round(weight * story));
        }
    }

    /** Takes a text model with the gap model and the joiner. */
    PieceRows(Model model) {
        this.rows = new SegmentRows(model);
    }

    Extracted extract(Scrape scrape) {
        List<Row> labelled = rows.extract(scrape.article()).stream()
                .map(piece -> new Row(
                        piece,
                        scrape.storyChars(piece.start(), piece.end()),
                        scrape.spamChars(piece.start(), piece.end()),
                        scrape.isInsideSentence(piece.start()) || scrape.isInsideSentence(piece.end())))
                .toList();
        return new Extracted(labelled, scrape.storyChars(0, scrape.length()));
    }
}

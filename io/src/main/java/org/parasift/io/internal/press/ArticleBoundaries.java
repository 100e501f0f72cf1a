package org.parasift.io.internal.press;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.parasift.io.internal.press.article.ExportLine;
import org.parasift.io.internal.press.article.ExportLines;

/**
 * Divides the lines of Nexis, Nexis Uni and Factiva into articles. An article ends at its marker, or else where the next
 * header begins. A cover page stays with the first article, and a summary of the search with the last.
 */
final class ArticleBoundaries {
    private final List<ExportLine> lines;
    private final List<Integer> starts = new ArrayList<>(List.of(0));

    /** The line of the current article's counter, word count or latest heading, or -1 before its header. */
    private int header = -1;

    private boolean hasHeading;

    private ArticleBoundaries(List<ExportLine> lines) {
        this.lines = lines;
    }

    /** Returns pieces that add up to the lines. */
    static List<List<ExportLine>> split(List<ExportLine> lines) {
        ArticleBoundaries boundaries = new ArticleBoundaries(lines);
        BitSet texts = ProQuestSections.fullTexts(lines);
        for (int i = texts.nextClearBit(0); i < lines.size(); i = texts.nextClearBit(i + 1)) {
            boundaries.visit(i);
        }
        boundaries.attachTrailer();
        return ExportLines.cut(lines, boundaries.starts);
    }

    private void visit(int index) {
        ExportLine line = lines.get(index);
        if (ExportMarkers.endsArticle(line) || (hasHeading && NexisUniLayout.isRuledEnd(line))) {
            startAt(index + 1);
        } else if (NexisLayout.isStart(lines, index)) {
            if (header >= 0) {
                startAt(index);
            }
            header = index;
        } else if (FactivaHeader.startsAt(lines, index)) {
            if (header >= 0) {
                startAt(header + 1 + FactivaHeadline.index(belowHeader(), index - header - 1));
            }
            header = index;
        } else if (NexisUniLayout.isHeading(line)) {
            if (hasHeading) {
                NexisUniHeader.above(belowHeader(), index - header - 1)
                        .filter(NexisUniHeader::isUnmistakable)
                        .ifPresent(next -> startAt(header + 1 + next.headline()));
            }
            header = index;
            hasHeading = true;
        }
    }

    private List<ExportLine> belowHeader() {
        return lines.subList(header + 1, lines.size());
    }

    private void startAt(int index) {
        if (index < lines.size()) {
            starts.add(index);
        }
        header = -1;
        hasHeading = false;
    }

    private void attachTrailer() {
        int last = starts.getLast();
        if (last == 0 || header >= 0 || ExportMarkers.endsArticle(lines.getLast())) {
            return;
        }
        List<ExportLine> trailer = lines.subList(last, lines.size());
        boolean summary = lines.get(last - 1).matches(ExportMarkers.ACCESSION) && FactivaLayout.isSummary(trailer);
        if (summary || trailer.stream().allMatch(FactivaLayout::isPageFooter)) {
            starts.removeLast();
        }
    }
}

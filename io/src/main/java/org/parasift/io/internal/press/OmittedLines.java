package org.parasift.io.internal.press;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The lines of an exported article that its text lacks, for phrase rules to read.
 *
 * @param headline the lines that spell the title, if they are known
 * @param fields the source and the lines of the header and the index, separated by line breaks
 */
public record OmittedLines(List<String> headline, String fields) {
    public static final OmittedLines NONE = new OmittedLines(List.of(), "");

    public OmittedLines {
        headline = List.copyOf(headline);
    }

    /** Collects them from the headline to the end marker. A cover page or a search summary is about the whole file. */
    static OmittedLines of(List<ExportLine> piece, ArticleParts parts) {
        String title = parts.citation().title();
        int start = Math.max(0, HeadlineLines.start(title, piece));
        int end = ExportLines.find(piece, start, ExportMarkers::endsArticle);
        List<ExportLine> lines = piece.subList(start, Math.min(end + 1, piece.size()));
        Set<String> body = Set.copyOf(ExportLine.texts(parts.body()));
        String fields = ExportLine.texts(lines).stream()
                .filter(line -> !body.contains(line))
                .collect(Collectors.joining("\n"));
        return new OmittedLines(
                ExportLine.texts(HeadlineLines.find(title, lines)),
                parts.citation().source() + "\n" + fields);
    }
}

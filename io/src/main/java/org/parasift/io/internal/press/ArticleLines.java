package org.parasift.io.internal.press;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.parasift.classify.internal.text.ExportFields;

/**
 * The lines of an exported article, from its number or headline to its end marker. A cover page and a search summary are
 * about the whole file, so they are not among them.
 */
record ArticleLines(List<ExportLine> lines, List<ExportLine> headline, ArticleParts parts) {
    /** Selects the lines of the article that a layout has read from a piece. */
    static ArticleLines of(List<ExportLine> piece, ArticleParts parts) {
        // A table of contents repeats the headline before the article's number.
        String first = parts.body().isEmpty() ? "" : parts.body().get(0).withLabel();
        int body = ExportLines.find(piece, 0, line -> line.text().equals(first));
        int counter = ExportLines.findLast(piece.subList(0, body), ExportMarkers::isCounter);
        List<ExportLine> rest = piece.subList(Math.max(0, counter), piece.size());
        String title = parts.citation().title();
        int start = counter < 0 ? Math.max(0, HeadlineLines.start(title, rest)) : 0;
        int end = Math.min(ExportLines.find(rest, start, ExportMarkers::endsArticle) + 1, rest.size());
        List<ExportLine> lines = rest.subList(start, end);
        return new ArticleLines(lines, HeadlineLines.find(title, lines), parts);
    }

    /** Returns whether this is from Nexis Uni, and lacks the bookmark that its newer files have below the headline. */
    boolean hasOlderNexisUniLayout() {
        int heading = ExportLines.find(lines, headline.size(), NexisUniLayout::isHeading);
        int bookmark = ExportLines.find(lines, headline.size(), line -> line.hasBookmark(ExportMarkers.BOOKMARK));
        return heading < lines.size() && bookmark >= heading && lines.stream().anyMatch(ExportMarkers::isOfNexisUni);
    }

    /**
     * Returns the article with only its body as its text.
     *
     * @param rulesSeeFields whether keep and drop phrases apply to the other lines and to labels
     */
    PressArticle body(boolean rulesSeeFields) {
        return parts.citation().withText(parts.text()).with(omitted(rulesSeeFields));
    }

    private OmittedLines omitted(boolean rulesSeeFields) {
        // The text of an article without a body is its headline.
        List<ExportLine> text = parts.body().isEmpty() ? headline : parts.body();
        Set<String> inText = text.stream().map(ExportLine::withLabel).collect(Collectors.toSet());
        int end = ExportLines.findLast(lines, line -> inText.contains(line.text())) + 1;
        ExportFields fields = new ExportFields(
                without(inText, lines.subList(0, end)),
                text.stream().map(ExportLine::label).toList(),
                without(inText, lines.subList(end, lines.size())));
        return new OmittedLines(
                ExportLine.texts(headline),
                parts.citation().source() + "\n" + fields.encode(),
                rulesSeeFields ? fields : ExportFields.NONE);
    }

    private static List<String> without(Set<String> texts, List<ExportLine> lines) {
        return ExportLine.texts(lines).stream()
                .filter(line -> !texts.contains(line))
                .toList();
    }
}

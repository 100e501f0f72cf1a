package org.parasift.io.internal.press;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.parasift.classify.internal.text.export.ExportFields;
import org.parasift.io.internal.press.article.ArticleParts;
import org.parasift.io.internal.press.article.ExportLine;
import org.parasift.io.internal.press.article.ExportLines;
import org.parasift.io.internal.press.article.HeadlineLines;
import org.parasift.io.internal.press.article.OmittedLines;
import org.parasift.io.internal.press.article.PressArticle;

/**
 * The lines of an exported article, from its number, section or headline to its end marker. A cover page and a search summary are
 * about the whole file, so they are not among them.
 */
record ArticleLines(List<ExportLine> lines, List<ExportLine> headline, ArticleParts parts) {
    /** Selects the lines of the article that a layout has read from a piece. */
    static ArticleLines of(List<ExportLine> piece, ArticleParts parts) {
        int end = Math.min(ExportLines.find(piece, parts.start(), ExportMarkers::endsArticle) + 1, piece.size());
        List<ExportLine> lines = piece.subList(parts.start(), end);
        return new ArticleLines(lines, HeadlineLines.find(parts.citation().title(), lines), parts);
    }

    /** Returns whether this is from Nexis Uni, and lacks the bookmark that its newer files have below the headline. */
    boolean hasOlderNexisUniLayout() {
        int heading = ExportLines.find(lines, headline.size(), NexisUniLayout::isHeading);
        int bookmark = ExportLines.find(lines, headline.size(), line -> line.hasBookmark(ExportMarkers.BOOKMARK));
        return heading < lines.size() && bookmark >= heading && lines.stream().anyMatch(ExportMarkers::isOfNexisUni);
    }

    /**
     * Returns the article with only its body and its notes as its text.
     *
     * @param notes the paragraphs of its footnotes and endnotes
     * @param rulesSeeFields whether keep and drop phrases apply to the other lines and to labels
     */
    PressArticle body(List<String> notes, boolean rulesSeeFields) {
        StringBuilder text = new StringBuilder(parts.text());
        notes.forEach(
                note -> text.append(text.isEmpty() ? "" : "\n").append(note).append('\n'));
        return parts.citation().withText(text.toString()).with(omitted(rulesSeeFields));
    }

    /** Returns the article with all lines of a text file as its text. Phrase rules need only a headline of several lines. */
    PressArticle whole(String text) {
        PressArticle article = parts.citation().withText(text);
        return headline.size() > 1
                ? article.with(new OmittedLines(ExportLine.texts(headline), "", ExportFields.NONE))
                : article;
    }

    private OmittedLines omitted(boolean rulesSeeFields) {
        // The text of an article without a body is its headline.
        List<ExportLine> text = parts.body().isEmpty() ? headline : parts.body();
        Set<String> inText = text.stream().map(ExportLine::withLabel).collect(Collectors.toSet());
        int middle = middleOf(inText);
        ExportFields fields = new ExportFields(
                without(inText, lines.subList(0, middle)),
                text.stream().map(ExportLine::label).toList(),
                without(inText, lines.subList(middle, lines.size())));
        return new OmittedLines(
                ExportLine.texts(headline),
                parts.citation().source() + "\n" + fields.encode(),
                rulesSeeFields ? fields : ExportFields.NONE);
    }

    /**
     * Returns the index of the line after half of the story. Fields may follow a lead or precede a caption, so the ends of the
     * text do not show whether a field is above or below the story.
     */
    private int middleOf(Set<String> text) {
        long[] weights = lines.stream()
                .mapToLong(line -> text.contains(line.text()) ? weight(line) : 0)
                .toArray();
        long half = (LongStream.of(weights).sum() + 1) / 2;
        int index = 0;
        for (long passed = 0; passed < half; index++) {
            passed += weights[index];
        }
        return index;
    }

    /** Returns the length of a story line, or 1 for a lead, an abstract or a caption, so that the story outweighs them. */
    private static int weight(ExportLine line) {
        boolean isSupplement = ExportLines.isSupplement(line.text()) || line.startsWith(ProQuestHeader.ABSTRACT);
        return isSupplement ? 1 : line.text().length();
    }

    private static List<String> without(Set<String> texts, List<ExportLine> lines) {
        return ExportLine.texts(lines).stream()
                .filter(line -> !texts.contains(line))
                .toList();
    }
}

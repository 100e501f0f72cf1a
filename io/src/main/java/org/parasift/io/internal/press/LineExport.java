package org.parasift.io.internal.press;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.io.internal.press.article.ArticleParts;
import org.parasift.io.internal.press.article.ExportLine;
import org.parasift.io.internal.press.article.ExportLines;
import org.parasift.io.internal.press.article.PressArticle;

/**
 * An export that is laid out in lines, in any file format. It is divided into pieces, and each piece is read by the layout
 * that has the most signs in it.
 *
 * @param pieces the lines of each article, which add up to the file
 * @param articles the parts of each piece
 */
record LineExport(List<List<ExportLine>> pieces, List<ArticleParts> articles) {
    private static final List<Function<List<ExportLine>, Optional<ArticleParts>>> LAYOUTS =
            List.of(ProQuestLayout::read, NexisLayout::read, FactivaLayout::read, NexisUniLayout::read);

    /** One piece with this many signs is an export. */
    private static final int SIGNS_OF_EXPORT = 3;

    /**
     * Splits lines into articles, if they are an export.
     *
     * @param needsHeader whether repeated markers are not enough, unless a layout knows the header of an article
     */
    static Optional<LineExport> of(List<ExportLine> lines, boolean needsHeader) {
        if (!ExportMarkers.anyIn(lines)) {
            return Optional.empty();
        }
        List<List<ExportLine>> pieces = ProQuestSections.split(lines).stream()
                .flatMap(section -> ArticleBoundaries.split(section).stream())
                .toList();
        LineExport export =
                new LineExport(pieces, pieces.stream().map(LineExport::parts).toList());
        boolean recognized =
                export.hasEnoughSigns() || (!needsHeader && pieces.size() > 1 && ExportMarkers.recurIn(lines));
        return recognized && !export.isQuoted() ? Optional.of(export) : Optional.empty();
    }

    /** Reads one piece. The result does not depend on the rest of the file. */
    static ArticleParts parts(List<ExportLine> piece) {
        return LAYOUTS.stream()
                .flatMap(layout -> layout.apply(piece).stream())
                .filter(parts -> parts.signs() >= ArticleParts.SIGNS_OF_ARTICLE)
                .max(Comparator.comparingInt(ArticleParts::signs))
                .orElseGet(() -> ArticleParts.unknown(piece));
    }

    private boolean hasEnoughSigns() {
        return articles.stream().anyMatch(article -> article.signs() >= SIGNS_OF_EXPORT)
                || (known().size() > 1 && outside().isEmpty());
    }

    private boolean isQuoted() {
        return ExportLines.outweighs(
                outside(), known().stream().map(ArticleParts::text).toList());
    }

    /**
     * Returns each article with only its body and its notes as its text.
     *
     * @param isWord whether the lines are from a Word or RTF file
     */
    List<PressArticle> bodies(boolean isWord) {
        List<ArticleLines> all = IntStream.range(0, pieces.size())
                .mapToObj(i -> ArticleLines.of(pieces.get(i), articles.get(i)))
                .toList();
        // Phrase rules work as in version 0.7.0, which split only these files and read the others whole.
        boolean rulesSeeFields = !(isWord && all.stream().anyMatch(ArticleLines::hasOlderNexisUniLayout));
        return IntStream.range(0, all.size())
                .mapToObj(i -> all.get(i).body(notesIn(pieces.get(i)), rulesSeeFields))
                .toList();
    }

    private static List<String> notesIn(List<ExportLine> piece) {
        return piece.stream()
                .flatMap(line -> line.formatting().notes().stream())
                .toList();
    }

    /** Returns the articles that a layout has read. */
    List<ArticleParts> known() {
        return articles.stream().filter(article -> article.signs() > 0).toList();
    }

    /** Returns the prose that is in no article. A table of contents repeats the headlines, which may be sentences. */
    List<String> outside() {
        List<String> prose = new ArrayList<>();
        articles.forEach(article -> prose.addAll(ExportLine.texts(article.outside())));
        Set<String> titles = articles.stream()
                .map(article -> ExportLines.oneLine(article.citation().title()))
                .collect(Collectors.toSet());
        prose.removeIf(line ->
                titles.contains(ExportLines.oneLine(line)) || titles.contains(ExportLines.withoutListMarker(line)));
        return prose;
    }
}

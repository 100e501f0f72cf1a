package org.parasift.io.internal.press;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.parasift.io.internal.press.article.ArticleParts;
import org.parasift.io.internal.press.article.Citation;
import org.parasift.io.internal.press.article.CoverPage;
import org.parasift.io.internal.press.article.ExportLine;
import org.parasift.io.internal.press.article.ExportLines;
import org.parasift.io.internal.press.article.PressDate;

/**
 * Reads an article of Factiva's RTF. It has a {@link FactivaHeader} that goes on with the page, language and copyright,
 * then the body, the publisher and the accession number. One with its indexing is read by {@link FactivaFields}.
 */
final class FactivaLayout {
    private static final Pattern CREDIT = Pattern.compile("(?iu)copyright|[©ⓒ]|\\(c\\)|droits");
    private static final Pattern LANGUAGE =
            Pattern.compile("(?iu)english|englisch|anglais|inglés|german|deutsch|french|français|spanish|español");

    /** A name in capitalized words, unlike a sentence that ends with one. */
    private static final Pattern PUBLISHER = Pattern.compile("(?:[\\p{Lu}&(]\\S{0,30}+\\h){1,8}"
            + "(?:Inc|Ltd|Limited|LLC|LLP|L\\.P|[Pp][Ll][Cc]|Corp|Corporation|Company|GmbH|AG|KG|S\\.?A\\.?S?)\\.?");

    /** A list of index terms, such as "gdip : Diplomacy | gpol : Politics". */
    private static final Pattern CODES = Pattern.compile("\\w{2,12} : [^|]++\\| \\w{2,12} : ");

    private static final Pattern PAGE_FOOTER = Pattern.compile(".{0,30}© \\d{4} Factiva,? Inc\\..{0,40}");
    private static final Pattern SUMMARY = Pattern.compile(
            "(?iu)Search Summary|Zusammenfassung der Suche|Récapitulatif de la recherche|Resumen de (?:la )?búsqueda");

    private static final Pattern CLOCK = Pattern.compile("\\d:\\d\\d");

    private FactivaLayout() {}

    static Optional<ArticleParts> read(List<ExportLine> piece) {
        int end = ExportLines.find(piece, 0, line -> line.matches(ExportMarkers.ACCESSION));
        List<ExportLine> lines = piece.subList(0, end).stream()
                .filter(line -> !isPageFooter(line))
                .toList();
        int markers = end < piece.size() ? 2 : 0;
        List<ExportLine> notes = CoverPage.proseIn(piece.subList(end, piece.size())).stream()
                .filter(line -> ExportLines.isRunningText(line.text()) || ExportLines.isLongProse(line.text()))
                .toList();
        return FactivaFields.read(lines, markers)
                .or(() -> dateIndex(lines, markers > 0).map(date -> parts(lines, date, markers)))
                .map(parts -> parts.withOutside(notes).withStart(indexWithFooters(piece, parts.start())));
    }

    /** Converts an index that does not count the page footers to an index in the piece. */
    private static int indexWithFooters(List<ExportLine> piece, int index) {
        return IntStream.range(0, piece.size())
                .filter(i -> !isPageFooter(piece.get(i)))
                .skip(index)
                .findFirst()
                .orElse(0);
    }

    /** Returns whether the lines after the last article are the table with the search's terms and time. */
    static boolean isSummary(List<ExportLine> trailer) {
        List<String> lines = ExportLine.texts(
                trailer.stream().filter(line -> !isPageFooter(line)).toList());
        String last = ExportLines.at(lines, lines.size() - 1);
        boolean endsWithTime = PressDate.hasYear(last) && CLOCK.matcher(last).find() && !ExportLines.isProse(last);
        boolean named = SUMMARY.matcher(ExportLines.at(lines, 0)).matches();
        return ArticleParts.count(named, endsWithTime, lines.stream().noneMatch(ExportLines::isLongProse)) > 1;
    }

    static boolean isPageFooter(ExportLine line) {
        return line.matches(PAGE_FOOTER);
    }

    /** Finds the date below a word count. An article that has an accession number may lack the count. */
    private static Optional<Integer> dateIndex(List<ExportLine> lines, boolean hasNumber) {
        Optional<Integer> date = first(lines.size(), i -> FactivaHeader.startsAt(lines, i))
                .or(() -> first(lines.size(), i -> FactivaHeader.isWordCount(lines, i)))
                .map(count -> count + 1);
        if (date.isPresent() || !hasNumber) {
            return date;
        }
        return first(
                Math.min(lines.size() - 1, FactivaHeadline.MAX_LINES_ABOVE_COUNT + 1),
                i -> FactivaHeader.isDate(lines.get(i))
                        && PressDate.iso(lines.get(i).text()).isPresent());
    }

    private static ArticleParts parts(List<ExportLine> lines, int date, int markers) {
        boolean counted = date > 0 && FactivaHeader.isWordCount(lines, date - 1);
        int count = counted ? date - 1 : date;
        FactivaHeadline headline = FactivaHeadline.above(lines, count);
        List<String> texts = ExportLine.texts(lines);
        int source = FactivaHeader.sourceIndex(texts, date);
        boolean hasSource = source < texts.size() && FactivaHeader.isSource(texts.get(source));
        Citation citation = new Citation(headline.title(), hasSource ? texts.get(source) : "", texts.get(date))
                .withSubheadings(headline.doubtful());

        int start = headerEnd(lines, date, hasSource ? source + 1 : source);
        List<ExportLine> body = new ArrayList<>(headline.doubtful());
        body.addAll(withoutClosingFields(lines.subList(start, lines.size()), citation.source()));
        int signs = markers + 1 + ArticleParts.count(FactivaHeader.startsAt(lines, count));
        List<ExportLine> notes = CoverPage.proseIn(lines.subList(0, headline.start()));
        return new ArticleParts(citation, headline.startOfArticle(lines), body, notes, signs, false);
    }

    /** Returns the index of the body. A short line belongs to the header only if a sign of its end follows. */
    private static int headerEnd(List<ExportLine> lines, int date, int belowSource) {
        boolean compact = FactivaHeader.isCompact(lines, date);
        int end = belowSource;
        boolean credited = false;
        for (int i = end; i < Math.min(lines.size(), date + FactivaHeader.MAX_LINES_BELOW_DATE); i++) {
            ExportLine line = lines.get(i);
            if (compact && line.afterGap()) {
                return i;
            }
            // In a compact header, any line below the language is the copyright.
            boolean isCredit = (ExportLines.isNotice(line.text())
                            && (compact
                                    || ExportLines.isCopyright(line.text())
                                    || !ExportLines.isLongProse(line.text())))
                    || (CREDIT.matcher(line.text()).find() && !ExportLines.isRunningText(line.text()))
                    || (compact && lines.get(i - 1).matches(LANGUAGE) && isGapBelow(lines, i));
            if (isCredit || line.matches(LANGUAGE)) {
                end = i + 1;
                credited |= isCredit;
            } else if (credited || ExportLines.isStatement(line.text()) || ExportLines.isLongProse(line.text())) {
                break;
            }
        }
        return end;
    }

    private static boolean isGapBelow(List<ExportLine> lines, int index) {
        return index + 1 < lines.size() && lines.get(index + 1).afterGap();
    }

    /** Leaves out the index terms and one publisher. A name that ends a list of names belongs to the story. */
    private static List<ExportLine> withoutClosingFields(List<ExportLine> lines, String source) {
        List<ExportLine> body = withoutCodes(lines);
        if (body.size() < 2) {
            return body;
        }
        ExportLine last = body.getLast();
        boolean endsList = !last.afterGap() && body.get(body.size() - 2).matches(PUBLISHER);
        boolean isPublisher = last.text().equals(source) || (last.matches(PUBLISHER) && !endsList);
        return isPublisher ? withoutCodes(body.subList(0, body.size() - 1)) : body;
    }

    private static List<ExportLine> withoutCodes(List<ExportLine> lines) {
        int end = lines.size();
        while (end > 1 && lines.get(end - 1).startsWith(CODES)) {
            end--;
        }
        return lines.subList(0, end);
    }

    private static Optional<Integer> first(int end, IntPredicate test) {
        return IntStream.range(0, end).filter(test).boxed().findFirst();
    }
}

package org.parasift.io.internal.press;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.parasift.io.internal.press.article.ArticleParts;
import org.parasift.io.internal.press.article.CoverPage;
import org.parasift.io.internal.press.article.ExportLine;
import org.parasift.io.internal.press.article.ExportLines;
import org.parasift.io.internal.press.article.Headlines;
import org.parasift.io.internal.press.article.PressDate;

/**
 * Reads an article of classic Nexis. It has a counter, a {@link NexisHeader}, fields with labels in capitals, the
 * body, more fields and a centred copyright. Its lines may be wrapped. A story may start a line
 * with "CAIRO:" or "SUBJECT:" too, so a field counts only above or below the body.
 */
final class NexisLayout {
    /** The fields that stories do not have. */
    private static final Pattern CLOSING_FIELD = labels("LOAD-DATE|LANGUAGE|PUBLICATION-TYPE|JOURNAL-CODE"
            + "|SPRACHE|PUBLICATION-TYP|DATE-CHARGEMENT|LANGUE|TYPE-PUBLICATION|FECHA-CARGA|IDIOMA");

    /** The fields that may precede those. */
    private static final Pattern INDEX_FIELD = labels("URL|SUBJECT|PERSON|COMPANY|ORGANIZATION|INDUSTRY|GEOGRAPHIC"
            + "|COUNTRY|STATE|CITY|TICKER|TYPE|DOCUMENT-TYPE|CORRECTION-DATE|GRAPHIC|GRAFIK|GRAPHIQUE|UPDATE");

    /** The other fields that may follow the headline. Any further label there, such as "SYRIA:", starts a subheading. */
    static final Pattern RARE_FIELD =
            labels("SOURCE|NAME|EDITION|AUTHOR|DISTRIBUTION|TYPE|URL|SEITE|QUELLE|RUBRIEK|SEZIONE|AUTORE|LUNGHEZZA");

    private static final Pattern BYLINE = labels("BYLINE|AUTOR|AUTEUR");
    private static final Pattern ANY_FIELD = labels("\\p{Lu}[\\p{Lu}-]{1,30}");

    private static final int MAX_COPYRIGHT_LINES = 6;

    private final List<ExportLine> lines;
    private final List<ExportLine> body = new ArrayList<>();
    private final List<ExportLine> subheadings = new ArrayList<>();

    /** Creates a reader of the lines below a counter. */
    private NexisLayout(List<ExportLine> lines) {
        this.lines = lines;
    }

    static Optional<ArticleParts> read(List<ExportLine> piece) {
        for (int i = 0; i < piece.size(); i++) {
            if (isStart(piece, i)) {
                return new NexisLayout(piece.subList(i + 1, piece.size())).parts(piece.get(i), piece.subList(0, i));
            }
        }
        return Optional.empty();
    }

    /** Returns whether a line is the counter of an article, and not a line of a story such as "Document 1 of 2". */
    static boolean isStart(List<ExportLine> lines, int index) {
        if (!lines.get(index).matches(ExportMarkers.PLAIN_COUNTER)) {
            return lines.get(index).matches(ExportMarkers.NEXIS_COUNTER);
        }
        NexisHeader header = new NexisHeader(lines.subList(index + 1, lines.size()));
        return header.hasDate() || header.hasField();
    }

    private Optional<ArticleParts> parts(ExportLine counter, List<ExportLine> cover) {
        NexisHeader header = new NexisHeader(lines);
        if (!header.hasDate() && !header.hasField()) {
            return Optional.empty();
        }
        int start = readOpeningFields(header);
        int end = closingStart(start);
        body.addAll(lines.subList(start, end));
        int copyright = copyrightStart(end);
        readClosingFields(end, copyright);
        List<ExportLine> outside = new ArrayList<>(CoverPage.proseIn(cover));
        outside.addAll(CoverPage.proseIn(lines.subList(copyright, lines.size()).stream()
                .filter(line -> !line.isIndented())
                .toList()));

        boolean hasField = header.hasField() || closingField(start) < lines.size();
        boolean hasOwnCounter = counter.matches(ExportMarkers.NEXIS_COUNTER);
        // A collection of letters may have a plain counter and a date too.
        int signs = hasOwnCounter || hasField ? 1 + ArticleParts.count(hasOwnCounter, header.hasDate(), hasField) : 1;
        return Optional.of(new ArticleParts(
                header.citation().withSubheadings(subheadings), cover.size(), body, outside, signs, false));
    }

    /** Adds the prose among the fields of the header, and returns the index after the last field. */
    private int readOpeningFields(NexisHeader header) {
        List<ExportLine> head = lines.subList(0, Math.min(lines.size(), NexisHeader.MAX_LINES));
        int index = header.headlineEnd();
        boolean belowHeadline = true;
        while (index < lines.size()) {
            int next = ExportLines.find(head, index, line -> line.startsWith(NexisHeader.FIELD));
            ExportLine line = lines.get(index);
            boolean fieldFollows = next < head.size();
            if (index == header.headlineField()) {
                index = header.headlineFieldEnd();
                belowHeadline = true;
            } else if (line.startsWith(NexisHeader.FIELD)
                    || line.text().startsWith("BODY:")
                    || (fieldFollows && isUnknownField(index, belowHeadline))) {
                int end = fieldEnd(index);
                readField(index, end);
                index = end;
                belowHeadline = false;
            } else if (fieldFollows && next - index <= Headlines.MAX_LINES) {
                // A subheading, or the rest of a byline.
                if (belowHeadline || line.afterGap() || isProseUpTo(index, next)) {
                    body.add(line);
                }
                if (belowHeadline && Headlines.mayBelong(line.text())) {
                    subheadings.add(line);
                }
                index++;
            } else {
                break;
            }
        }
        return index;
    }

    /** A line directly below the headline may be a subheading such as "SYRIA: envoys hope for a truce". */
    private boolean isUnknownField(int index, boolean belowHeadline) {
        ExportLine line = lines.get(index);
        boolean isSubheading =
                belowHeadline && (!line.startsWith(RARE_FIELD) || Headlines.isPhrase(ExportLines.value(line.text())));
        return line.startsWith(ANY_FIELD) && !isSubheading && !isProseUpTo(index, fieldEnd(index));
    }

    private boolean isProseUpTo(int from, int to) {
        return lines.subList(from, to).stream().anyMatch(line -> ExportLines.isProse(line.text()));
    }

    /** Returns the index of the first field below the body, or else that of the copyright. */
    private int closingStart(int from) {
        int start = closingField(from);
        if (start == lines.size()) {
            start = copyrightStart(from);
        }
        for (int i = start - 1; i >= Math.max(from, start - NexisHeader.MAX_LINES); i--) {
            if (isIndexField(i) && fieldEnd(i) == start) {
                start = i;
            }
        }
        return start;
    }

    private int closingField(int from) {
        for (int i = from; i < lines.size(); i++) {
            if (lines.get(i).startsWith(CLOSING_FIELD)
                    && !ExportLines.isProse(text(i))
                    && !ExportLines.isRunningText(text(i))
                    && !holdsSentence(i, fieldEnd(i))) {
                return i;
            }
        }
        return lines.size();
    }

    private boolean isIndexField(int index) {
        return lines.get(index).startsWith(INDEX_FIELD)
                && (ExportLines.isProseField(text(index)) || !isProseUpTo(index, fieldEnd(index)));
    }

    /** Returns the index of the copyright at the end, or the number of lines. */
    private int copyrightStart(int from) {
        int start = Math.max(from, lines.size() - MAX_COPYRIGHT_LINES);
        return ExportLines.find(
                lines,
                start,
                line -> ExportLines.isCopyright(line.text())
                        && ExportLines.isNotice(line.text())
                        && PressDate.hasYear(line.text())
                        && !ExportLines.isLongProse(line.text()));
    }

    /** Adds the captions and corrections below the body, and any paragraph of prose between the fields. */
    private void readClosingFields(int from, int end) {
        boolean inProse = false;
        for (int index = from; index < end; ) {
            int next = Math.min(end, fieldEnd(index));
            if (lines.get(index).startsWith(ANY_FIELD) && !(inProse && isCaption(index, next))) {
                inProse = ExportLines.isProseField(text(index));
                readField(index, next);
            } else if (!lines.get(index).isIndented() && (inProse || isProseUpTo(index, next))) {
                body.addAll(lines.subList(index, next));
            }
            index = next;
        }
    }

    /** A further caption may start with "PHOTO:". */
    private boolean isCaption(int index, int end) {
        return !ExportLines.isProseField(text(index)) && isProseUpTo(index, end);
    }

    /** Adds a field to the body if it holds prose. A sentence keeps its label, which may be the story's own. */
    private void readField(int index, int end) {
        if (ExportLines.isProseField(text(index))) {
            body.add(lines.get(index).value());
            body.addAll(lines.subList(index + 1, end));
        } else if (!isCitation(index, end) && holdsSentence(index, end)) {
            body.addAll(lines.subList(index, end));
        }
    }

    /** A headline or a byline may be a sentence, but a further line below a byline may be the story. */
    private boolean isCitation(int index, int end) {
        return text(index).startsWith("HEADLINE:") || (lines.get(index).startsWith(BYLINE) && end == index + 1);
    }

    private boolean holdsSentence(int from, int to) {
        String text = Headlines.join(lines.subList(from, to));
        return ExportLines.isStatement(ExportLines.value(text)) && !ExportLines.isNotice(text);
    }

    /** Returns the index after a line and the lines that continue it. */
    private int fieldEnd(int index) {
        int end = index + 1;
        while (end < lines.size() && lines.get(end).continues(lines.get(end - 1)) && !isKnownField(lines.get(end))) {
            end++;
        }
        return end;
    }

    private static boolean isKnownField(ExportLine line) {
        return line.startsWith(NexisHeader.FIELD) || line.startsWith(CLOSING_FIELD) || line.startsWith(INDEX_FIELD);
    }

    private String text(int index) {
        return lines.get(index).text();
    }

    private static Pattern labels(String names) {
        return Pattern.compile("(?:" + names + "):");
    }
}

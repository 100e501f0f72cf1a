package org.parasift.io.internal.press;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.parasift.io.internal.press.article.ArticleParts;
import org.parasift.io.internal.press.article.ExportLine;
import org.parasift.io.internal.press.article.ExportLines;
import org.parasift.io.internal.press.article.PressDate;

/**
 * Reads an article of Nexis Uni. It has a header, sections such as "Body" and "Classification", and the line "End of
 * Document". In a Word file, the lines that are drawn at each heading and at the end identify these in any language. The
 * words do so in a file that has no formatting.
 */
final class NexisUniLayout {
    private static final Pattern BODY = Pattern.compile("Body(?:_\\d+)?|Textkörper");
    private static final Pattern GRAPHIC = Pattern.compile("Graphic(?:_\\d+)?");
    private static final Pattern INDEX =
            Pattern.compile("Classification(?:_\\d+)?|Klassifizierung|Clasificación|Classificatie");

    /** Headings that a story may have too, so that they count only in a file without formatting. */
    private static final Pattern NOTES = Pattern.compile("Notes|Correction");

    /** The last fields of an article that has no section for them. */
    private static final Pattern CLOSING_FIELD = Pattern.compile("(?:Load-Date|Correction-Date|Publication-Type):");

    /** The header's lines that may end as a sentence does: the author's biography and the rest of the copyright. */
    private static final Pattern CREDIT = Pattern.compile("(?i)(?:byline|aut(?:h?or|eur|ore)|作者|署名|저자)\\h?[:：]"
            + "|all rights|alle rechte|tous droits|(?:distributed|provided) by(?U:\\b)");

    private static final int MAX_LABEL_LENGTH = 40;

    private NexisUniLayout() {}

    static Optional<ArticleParts> read(List<ExportLine> piece) {
        int heading = ExportLines.find(piece, 0, NexisUniLayout::isHeading);
        int ruledEnd = ExportLines.find(piece, heading + 1, NexisUniLayout::isRuledEnd);
        int end = Math.min(ruledEnd, ExportLines.find(piece, 0, line -> line.matches(ExportMarkers.END_OF_DOCUMENT)));
        List<ExportLine> lines = piece.subList(0, end);
        boolean hasBody = heading < end && !isNamed(lines.get(heading), INDEX);
        Optional<NexisUniHeader> header = hasBody
                ? NexisUniHeader.above(lines, heading)
                : NexisUniHeader.atStart(lines.subList(0, Math.min(heading, end)));
        return header.map(own -> parts(lines, own, Math.min(heading, end), hasBody, end < piece.size()));
    }

    static boolean isHeading(ExportLine line) {
        return isLabel(line)
                && (line.formatting().underlined()
                        || isNamed(line, BODY)
                        || isNamed(line, GRAPHIC)
                        || isNamed(line, INDEX));
    }

    /** Returns whether a line is "End of Document" in any language, provided that a heading precedes it. */
    static boolean isRuledEnd(ExportLine line) {
        return line.formatting().ruled() && isLabel(line);
    }

    private static ArticleParts parts(
            List<ExportLine> lines, NexisUniHeader header, int heading, boolean hasBody, boolean hasEnd) {
        List<ExportLine> body = new ArrayList<>(header.doubtful());
        body.addAll(proseInHeader(lines.subList(header.end(), heading), hasBody));
        List<List<ExportLine>> sections = sections(lines.subList(heading, lines.size()));
        for (int i = 0; i < sections.size(); i++) {
            List<ExportLine> section = sections.get(i);
            if (!isIndex(section, i == 0)) {
                body.addAll(section.subList(1, section.size()));
            }
        }
        while (!body.isEmpty() && isClosingField(body.getLast())) {
            body.removeLast();
        }
        boolean hasLoadDate = lines.stream().anyMatch(line -> line.startsWith(ExportMarkers.LOAD_DATE));
        int markers = ArticleParts.count(hasEnd, header.hasBookmark(), hasLoadDate);
        int signs = ArticleParts.count(!header.citation().date().isEmpty(), header.hasField(), hasBody);
        // An essay may have a date, a length and a heading "Body" too, and a memo a date, a section and the last line.
        boolean isMemo = !hasBody
                && !header.hasBookmark()
                && !hasLoadDate
                && lines.subList(header.end(), heading).stream().noneMatch(NexisUniHeader::isLength);
        if (isMemo) {
            return ArticleParts.unknown(lines);
        }
        return new ArticleParts(
                header.citation().withSubheadings(header.doubtful()),
                header.headline(),
                body,
                NexisResultList.proseIn(lines.subList(0, header.headline())),
                markers == 0 || signs == 0 ? signs - 1 : signs + markers,
                true);
    }

    /** Returns the lead among the fields of a header. If no body follows, the lines without a label are the story. */
    private static List<ExportLine> proseInHeader(List<ExportLine> lines, boolean hasBody) {
        List<ExportLine> prose = new ArrayList<>();
        boolean inProse = false;
        boolean inStory = false;
        for (int i = 0; i < lines.size(); i++) {
            ExportLine line = lines.get(i);
            if (ExportLines.isProseField(line.text()) || isLead(line)) {
                inProse = true;
                prose.add(line.value());
                continue;
            }
            if (isField(line) || (isCredit(line) && (hasBody || prose.isEmpty()))) {
                inProse = false;
            } else if (i == 0 || !line.formatting().continued()) {
                boolean wrapped = inProse && line.continues(lines.get(i - 1));
                inStory |= !wrapped && ExportLines.isStatement(line.text());
                inProse = wrapped || inStory || !hasBody || ExportLines.isProse(line.text());
            }
            if (inProse) {
                prose.add(line);
            }
        }
        return prose;
    }

    /** Returns each section with its heading first. The lines start with a heading. */
    private static List<List<ExportLine>> sections(List<ExportLine> lines) {
        List<List<ExportLine>> sections = new ArrayList<>();
        for (ExportLine line : lines) {
            boolean isNotes =
                    line.matches(NOTES) && !lines.getFirst().formatting().underlined();
            if (isHeading(line) || isNotes) {
                sections.add(new ArrayList<>());
            }
            sections.getLast().add(line);
        }
        return sections;
    }

    private static boolean isIndex(List<ExportLine> section, boolean first) {
        List<ExportLine> lines = section.subList(1, section.size());
        if (isNamed(section.getFirst(), INDEX)) {
            // The story may have a subheading with this name.
            return !lines.isEmpty()
                    && ExportLines.isField(lines.getFirst().text())
                    && lines.stream().noneMatch(NexisUniLayout::isStory);
        }
        return !first && lines.stream().allMatch(line -> isField(line) && !isLead(line));
    }

    /** Returns whether a line among index fields is a sentence, with or without a label such as "Secret:". */
    private static boolean isStory(ExportLine line) {
        boolean isSentence = ExportLines.isField(line.text())
                ? !isField(line) && ExportLines.isStatement(line.value().text())
                : ExportLines.isProse(line.text());
        return isSentence && !line.formatting().continued() && !isCredit(line);
    }

    /** Returns whether a field of the header holds prose, whatever the language of its label. */
    private static boolean isLead(ExportLine line) {
        return isField(line) && !isLabel(line) && ExportLines.isProse(line.text()) && !isCredit(line);
    }

    private static boolean isCredit(ExportLine line) {
        return ExportLines.isCopyright(line.text()) || line.startsWith(CREDIT);
    }

    /** Nexis puts a no-break space after a label, unlike a caption such as "Photo: the harbour". */
    private static boolean isField(ExportLine line) {
        String text = line.text();
        return NexisUniHeader.isField(line)
                || (ExportLines.isField(text) && text.startsWith("\u00A0", ExportLines.labelEnd(text)));
    }

    private static boolean isClosingField(ExportLine line) {
        ExportLine value = line.value();
        return line.startsWith(CLOSING_FIELD) || (isField(line) && isLabel(value) && PressDate.hasYear(value.text()));
    }

    private static boolean isLabel(ExportLine line) {
        return line.text().length() <= MAX_LABEL_LENGTH;
    }

    private static boolean isNamed(ExportLine line, Pattern name) {
        return line.hasBookmark(name) || line.matches(name);
    }
}

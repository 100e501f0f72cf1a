package org.parasift.io.internal.press;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.parasift.io.internal.press.article.ArticleParts;
import org.parasift.io.internal.press.article.Citation;
import org.parasift.io.internal.press.article.CoverPage;
import org.parasift.io.internal.press.article.ExportLine;
import org.parasift.io.internal.press.article.ExportLines;
import org.parasift.io.internal.press.article.Headlines;

/**
 * Reads an article of ProQuest. It has a headline, fields such as the author, links and abstract, the full text, and
 * index fields. The abstract is mostly an excerpt, so it is read only if the full text is missing or shorter.
 */
final class ProQuestLayout {
    private static final Pattern CAPTION_LABEL = Pattern.compile("CAPTION:");
    private static final Pattern BYLINE = Pattern.compile("(?:Credit|CREDIT):.{0,100}");

    private static final int MAX_LINES_BELOW_TITLE = 3;

    private ProQuestLayout() {}

    static Optional<ArticleParts> read(List<ExportLine> piece) {
        int sign = IntStream.range(0, piece.size())
                .filter(i -> ProQuestSections.isSign(piece, i))
                .findFirst()
                .orElse(-1);
        if (sign < 0) {
            return Optional.empty();
        }
        BitSet texts = ProQuestSections.fullTexts(piece);
        int start = texts.isEmpty() ? sign : Math.min(sign, texts.nextSetBit(0));
        int rule = ExportLines.findLast(piece.subList(0, start), ProQuestSections::isRule);
        int end = ExportLines.find(piece, Math.max(sign, texts.length()), ProQuestSections::isRule);
        int title = titleIndex(piece.subList(0, end), rule, sign);
        boolean hasTitle = title < sign && !isText(piece.get(title));
        int titleEnd = hasTitle ? titleEnd(piece.subList(0, end), title, sign) : title;
        List<ExportLine> lines = piece.subList(titleEnd, end);

        int label = ExportLines.find(lines, 0, ProQuestHeader::isFullText);
        int anchor = ProQuestIndex.anchor(lines);
        String headline = Headlines.join(piece.subList(title, titleEnd));
        List<ExportLine> body = body(lines, label, anchor, headline);
        List<ExportLine> doubtful = hasTitle ? doubtful(lines, sign - titleEnd, label < lines.size()) : List.of();
        body.addAll(0, doubtful.stream().filter(line -> !body.contains(line)).toList());
        List<ExportLine> outside = new ArrayList<>(CoverPage.proseIn(piece.subList(0, title)));
        if (anchor < lines.size() && (label < anchor || label == lines.size())) {
            outside.addAll(CoverPage.proseIn(withoutFields(lines.subList(anchor, lines.size()))));
        }
        outside.addAll(CoverPage.proseIn(piece.subList(end, piece.size())));

        boolean hasId = IntStream.range(0, lines.size()).anyMatch(i -> ProQuestSections.isId(lines, i));
        Citation citation =
                ProQuestCitation.below(headline, ExportLine.texts(lines)).withSubheadings(doubtful);
        int signs = 1
                + ArticleParts.count(
                        rule >= 0,
                        hasId,
                        label < lines.size(),
                        !citation.source().isEmpty());
        // A reading list may have a rule, an address and "Full text:" too, so one such section is not an export.
        boolean hasCounter = title > 0 && piece.get(title - 1).matches(ProQuestHeader.COUNTER);
        if (!hasId && !hasCounter && citation.source().isEmpty()) {
            signs = Math.min(signs, ArticleParts.SIGNS_OF_ARTICLE);
        }
        // A record without any text would fail, although the database lists it.
        return Optional.of(new ArticleParts(
                citation,
                hasCounter ? title - 1 : title,
                body.isEmpty() ? piece.subList(title, Math.max(title + 1, titleEnd)) : body,
                outside,
                rule >= 0 || hasId ? signs : 0,
                false));
    }

    /** The headline is the first line of a section. Without sections, a cover page may precede it. */
    private static int titleIndex(List<ExportLine> lines, int rule, int sign) {
        int header = Math.min(sign, ExportLines.find(lines, rule + 1, ProQuestHeader::isHeaderField));
        int counter = ExportLines.findLast(lines.subList(0, header), line -> line.matches(ProQuestHeader.COUNTER));
        if (rule >= 0) {
            return counter == rule + 1 ? counter + 1 : rule + 1;
        }
        if (counter >= 0 || header <= MAX_LINES_BELOW_TITLE) {
            return counter + 1;
        }
        return header - (ProQuestCitation.isInfo(lines.get(header - 1).text()) ? 2 : 1);
    }

    /** Returns the index after the headline. Unless a field of the header follows them, further lines may be the text. */
    private static int titleEnd(List<ExportLine> lines, int title, int sign) {
        int header = ExportLines.find(lines, title + 1, ProQuestHeader::isHeaderField);
        if (header > sign || header > title + Headlines.MAX_LINES) {
            return title + 1;
        }
        int field = ExportLines.find(
                lines.subList(0, header),
                title + 1,
                line -> ExportLines.isField(line.text()) || ProQuestCitation.isInfo(line.text()));
        int end = Headlines.end(lines, title, field);
        while (end < header && ProQuestIndex.listsTitle(lines, Headlines.join(lines.subList(title, end + 1)))) {
            end++;
        }
        return end;
    }

    /**
     * Returns the doubtful lines below a title, such as "Syria: envoys hope for a truce". They end at the first field. If
     * the language of the labels is unknown, any label counts, except above the blank line that sets off the fields.
     */
    private static List<ExportLine> doubtful(List<ExportLine> belowTitle, int sign, boolean knowsLabels) {
        int limit = Math.max(0, Math.min(sign, Headlines.MAX_LINES));
        int known = ExportLines.find(belowTitle.subList(0, limit), 0, ProQuestHeader::isHeaderField);
        int gap = ExportLines.find(belowTitle, 0, ExportLine::afterGap);
        int end = ExportLines.find(
                belowTitle.subList(0, known), gap <= known ? gap : 0, line -> mayBeField(line, knowsLabels));
        return Headlines.doubtfulBelow(belowTitle.subList(0, end));
    }

    /** The citation and the link to the document may have no label. */
    private static boolean mayBeField(ExportLine line, boolean knowsLabels) {
        String text = line.text();
        if (ProQuestCitation.isInfo(text) || text.contains("ProQuest")) {
            return true;
        }
        boolean isLinkOrAbstract = text.contains("://") || ExportLines.isLongProse(text);
        return line.startsWith(ProQuestHeader.TRANSLATED_FIELD)
                || ProQuestCitation.hasInfoLabel(text)
                || (ExportLines.isField(text) && (!knowsLabels || isLinkOrAbstract));
    }

    private static boolean isText(ExportLine line) {
        return line.startsWith(ProQuestHeader.FULL_TEXT) && ExportLines.isProse(line.text());
    }

    private static List<ExportLine> body(List<ExportLine> lines, int label, int anchor, String title) {
        List<ExportLine> body = new ArrayList<>();
        if (label < lines.size()) {
            int end = label < anchor ? ProQuestIndex.start(lines, label + 1, anchor, title) : lines.size();
            body.add(withoutLabel(lines.get(label), ProQuestHeader.FULL_TEXT));
            lines.subList(label + 1, end).forEach(line -> body.add(withoutLabel(line, CAPTION_LABEL)));
            body.removeIf(ProQuestLayout::isOwnLine);
            if (body.size() > 1 && isByline(body.getLast())) {
                body.removeLast();
            }
        }
        List<ExportLine> header = lines.subList(0, Math.min(label, ProQuestIndex.start(lines, 0, anchor, title)));
        if (body.isEmpty()) {
            return unlabelledBody(header);
        }
        // An abstract that is longer than the full text is no excerpt of it.
        int summaryStart = ExportLines.find(header, 0, line -> line.startsWith(ProQuestHeader.ABSTRACT));
        List<ExportLine> summary = unlabelledBody(header.subList(summaryStart, header.size()));
        if (length(summary) > length(body)) {
            body.addAll(0, summary);
        }
        return body;
    }

    private static boolean isByline(ExportLine line) {
        return line.matches(BYLINE) && !ExportLines.isStatement(line.value().text());
    }

    private static long length(List<ExportLine> lines) {
        return lines.stream().mapToLong(line -> line.text().length()).sum();
    }

    /** Returns an abstract, or a text whose label is unknown or lost. */
    private static List<ExportLine> unlabelledBody(List<ExportLine> lines) {
        List<ExportLine> body = new ArrayList<>();
        for (ExportLine line : lines) {
            String text = line.text();
            boolean inHeader = line.startsWith(ProQuestHeader.HEADER_FIELD)
                    || ProQuestCitation.isInfo(text)
                    || (ExportLines.isField(text)
                            && !line.startsWith(ProQuestHeader.ABSTRACT)
                            && !ProQuestIndex.holdsProse(line));
            ExportLine value = withoutLabel(line, ProQuestHeader.ABSTRACT);
            if (!(inHeader && body.isEmpty()) && !line.startsWith(ProQuestHeader.HEADER_FIELD) && !isOwnLine(value)) {
                body.add(value);
            }
        }
        return body;
    }

    /** Leaves out the fields, and the values below their labels. */
    private static List<ExportLine> withoutFields(List<ExportLine> lines) {
        return IntStream.range(1, lines.size())
                .filter(i -> !ExportLines.isField(lines.get(i).text())
                        && !lines.get(i - 1).value().text().isEmpty()
                        && !wrapsField(lines.get(i - 1), lines.get(i)))
                .mapToObj(lines::get)
                .toList();
    }

    private static boolean wrapsField(ExportLine field, ExportLine next) {
        return field.afterGap() && ExportLines.isField(field.text()) && next.continues(field);
    }

    private static boolean isOwnLine(ExportLine line) {
        return line.text().isEmpty() || line.matches(ProQuestHeader.OWN_LINE);
    }

    private static ExportLine withoutLabel(ExportLine line, Pattern label) {
        Matcher start = label.matcher(line.text());
        return start.lookingAt() ? line.from(start.end()) : line;
    }
}

package org.parasift.io.internal.press;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads an article of ProQuest. It has a headline, fields such as the author, links and abstract, the full text, and
 * index fields. The abstract is mostly an excerpt, so it is the body only if there is no full text.
 */
final class ProQuestLayout {
    private static final Pattern COUNTER =
            Pattern.compile("\\p{L}+ \\d+ ?(?:\\p{L}{2,3}|/) ?\\d+|第 ?\\d+\\D{1,8}共 ?\\d+\\D{0,5}");

    private static final Pattern FULL_TEXT = label("full text|fulltext|volltext|texte intégral|texto completo"
            + "|texto integral|testo completo|volledige tekst|pełny tekst|полный текст|tam metin|全文|전문|원문");

    private static final Pattern ABSTRACT =
            label("(?:abstract|résumé|resumen|resumo|kurzfassung|zusammenfassung|摘要|抄録|초록)(?: \\([^()]{1,20}\\))?");

    private static final Pattern HEADER_FIELD = Pattern.compile("(?:Author|Publication info|Links):");

    /** The lines that ProQuest adds to a header or a text, and its placeholders for a missing one. */
    private static final Pattern OWN_LINE =
            Pattern.compile("(?i)ProQuest document link|https?://(?=\\S*?/docview/)\\S++"
                    + "|Enlarge this image\\.|(?:None|Not) available\\.?|Word count: \\d++|Full text|Details");

    /** The English labels that may begin the index fields. */
    private static final Pattern INDEX_FIELD = Pattern.compile("(?:Subject|Business indexing term|Location|People"
            + "|Company / organization|Identifier / keyword|Classification|Product name|Ethnicity|Lexile score|Title|URL"
            + "|(?:Narrow|Broad) subject|Event|Alternate title|Publication (?:title|year|date)|ProQuest document ID):");

    private static final Pattern CAPTION_LABEL = Pattern.compile("CAPTION:");
    private static final Pattern BYLINE = Pattern.compile("(?:Credit|CREDIT):.{0,100}");

    /** The lines at the end of a text that look like fields. */
    private static final Pattern CAPTION = Pattern.compile("(?i)(?:caption|credit|illustration|photo)\\b");

    private static final int MAX_LINES_BELOW_TITLE = 3;
    private static final int MAX_VALUE_LINES = 6;
    private static final int MAX_TERM_LENGTH = 20;

    private ProQuestLayout() {}

    static Optional<ArticleParts> read(List<ExportLine> piece) {
        int sign = IntStream.range(0, piece.size())
                .filter(i -> ProQuestSections.isSign(piece, i))
                .findFirst()
                .orElse(-1);
        if (sign < 0) {
            return Optional.empty();
        }
        int rule = ExportLines.findLast(piece.subList(0, sign), ProQuestSections::isRule);
        int end = ExportLines.find(piece, sign, ProQuestSections::isRule);
        int title = titleIndex(piece.subList(0, end), rule, sign);
        boolean hasTitle = title < sign && !isText(piece.get(title));
        List<ExportLine> lines = piece.subList(hasTitle ? title + 1 : title, end);

        int label = ExportLines.find(lines, 0, line -> line.startsWith(FULL_TEXT));
        int anchor = indexAnchor(lines);
        List<ExportLine> body = body(lines, label, anchor);
        List<ExportLine> outside = new ArrayList<>(ArticleParts.proseIn(piece.subList(0, title)));
        if (anchor < lines.size() && (label < anchor || label == lines.size())) {
            outside.addAll(ArticleParts.proseIn(withoutFields(lines.subList(anchor, lines.size()))));
        }
        outside.addAll(ArticleParts.proseIn(piece.subList(end, piece.size())));

        boolean hasId = IntStream.range(0, lines.size()).anyMatch(i -> ProQuestSections.isId(lines, i));
        Citation citation = ProQuestCitation.below(hasTitle ? piece.get(title).text() : "", ExportLine.texts(lines));
        int signs = 1
                + ArticleParts.count(
                        rule >= 0,
                        hasId,
                        label < lines.size(),
                        !citation.source().isEmpty());
        // A record without any text would fail, although the database lists it.
        return Optional.of(new ArticleParts(
                citation,
                body.isEmpty() ? List.of(piece.get(title)) : body,
                outside,
                rule >= 0 || hasId ? signs : 0,
                false));
    }

    /** The headline is the first line of a section. Without sections, a cover page may precede it. */
    private static int titleIndex(List<ExportLine> lines, int rule, int sign) {
        int header = Math.min(sign, ExportLines.find(lines, rule + 1, ProQuestLayout::isHeaderField));
        int counter = ExportLines.findLast(lines.subList(0, header), line -> line.matches(COUNTER));
        if (rule >= 0) {
            return counter == rule + 1 ? counter + 1 : rule + 1;
        }
        if (counter >= 0 || header <= MAX_LINES_BELOW_TITLE) {
            return counter + 1;
        }
        return header - (ProQuestCitation.isInfo(lines.get(header - 1).text()) ? 2 : 1);
    }

    private static boolean isText(ExportLine line) {
        return line.startsWith(FULL_TEXT) && ExportLines.isProse(line.text());
    }

    private static boolean isHeaderField(ExportLine line) {
        return line.startsWith(HEADER_FIELD)
                || line.startsWith(ABSTRACT)
                || line.startsWith(FULL_TEXT)
                || line.matches(OWN_LINE);
    }

    /** Returns the index of a line that is certainly an index field, or the number of lines. */
    private static int indexAnchor(List<ExportLine> lines) {
        for (int i = lines.size() - 1; i >= 0; i--) {
            if (ProQuestSections.isId(lines, i)) {
                return i;
            }
        }
        int field = ExportLines.findLast(lines, line -> ProQuestCitation.isPublicationField(line.text()));
        return field < 0 ? lines.size() : field;
    }

    private static List<ExportLine> body(List<ExportLine> lines, int label, int anchor) {
        List<ExportLine> body = new ArrayList<>();
        if (label < lines.size()) {
            int end = label < anchor ? indexStart(lines, label + 1, anchor) : lines.size();
            body.add(withoutLabel(lines.get(label), FULL_TEXT));
            lines.subList(label + 1, end).forEach(line -> body.add(withoutLabel(line, CAPTION_LABEL)));
            body.removeIf(ProQuestLayout::isOwnLine);
            if (body.size() > 1 && body.get(body.size() - 1).matches(BYLINE)) {
                body.remove(body.size() - 1);
            }
        }
        return body.isEmpty() ? unlabelledBody(lines.subList(0, Math.min(label, indexStart(lines, 0, anchor)))) : body;
    }

    /** Returns an abstract, or a text whose label is unknown or lost. */
    private static List<ExportLine> unlabelledBody(List<ExportLine> lines) {
        List<ExportLine> body = new ArrayList<>();
        for (ExportLine line : lines) {
            String text = line.text();
            boolean inHeader = line.startsWith(HEADER_FIELD)
                    || ProQuestCitation.isInfo(text)
                    || (ExportLines.isField(text) && !line.startsWith(ABSTRACT) && !holdsProse(line));
            ExportLine value = withoutLabel(line, ABSTRACT);
            if (!(inHeader && body.isEmpty()) && !line.startsWith(HEADER_FIELD) && !isOwnLine(value)) {
                body.add(value);
            }
        }
        return body;
    }

    /** Returns the index of the first index field. A story may end with lines such as "CAPTION: …" or "Answer: …". */
    private static int indexStart(List<ExportLine> lines, int from, int anchor) {
        if (anchor == lines.size()) {
            return anchor;
        }
        boolean english = lines.get(anchor).startsWith(INDEX_FIELD);
        boolean spaced = lines.get(anchor).afterGap();
        int start = anchor;
        for (int i = fieldAbove(lines, from, anchor); i >= 0; i = fieldAbove(lines, from, i)) {
            ExportLine line = lines.get(i);
            boolean known = line.startsWith(INDEX_FIELD);
            if (!english && holdsProse(line)) {
                break;
            }
            boolean isTerms = (!english || line.text().contains("; "))
                    && !ExportLines.isProse(line.text())
                    && !line.startsWith(CAPTION);
            if ((known || isTerms) && (line.afterGap() || !spaced)) {
                start = i;
            }
        }
        return start;
    }

    /** Returns the start of the field that ends above a line, or -1 if the lines above it are not a field. */
    private static int fieldAbove(List<ExportLine> lines, int from, int below) {
        for (int i = below - 1; i >= Math.max(from, below - MAX_VALUE_LINES); i--) {
            ExportLine line = lines.get(i);
            if (ExportLines.isField(line.text())) {
                boolean isCell = i == below - 2 && line.value().text().isEmpty();
                boolean isBlock = line.afterGap()
                        && line.startsWith(INDEX_FIELD)
                        && lines.subList(i + 1, below).stream().noneMatch(ExportLine::afterGap);
                return i == below - 1 || isCell || isBlock ? i : -1;
            }
        }
        return -1;
    }

    private static boolean holdsProse(ExportLine field) {
        String value = field.value().text();
        return ExportLines.isLongProse(value)
                || (value.length() > MAX_TERM_LENGTH && ExportLines.isSentence(value) && !value.contains("; "));
    }

    /** Leaves out the fields, and the values below their labels. */
    private static List<ExportLine> withoutFields(List<ExportLine> lines) {
        return IntStream.range(1, lines.size())
                .filter(i -> !ExportLines.isField(lines.get(i).text())
                        && !lines.get(i - 1).value().text().isEmpty())
                .mapToObj(lines::get)
                .toList();
    }

    private static boolean isOwnLine(ExportLine line) {
        return line.text().isEmpty() || line.matches(OWN_LINE);
    }

    private static ExportLine withoutLabel(ExportLine line, Pattern label) {
        Matcher start = label.matcher(line.text());
        return start.lookingAt() ? line.from(start.end()) : line;
    }

    /** Matches a label with its colon, or as a heading. */
    private static Pattern label(String names) {
        return Pattern.compile("(?iu)(?:" + names + ")(?:\\h?[:：]|$)");
    }
}

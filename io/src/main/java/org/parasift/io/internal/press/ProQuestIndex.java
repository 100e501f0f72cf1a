package org.parasift.io.internal.press;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.parasift.io.internal.press.article.ExportLine;
import org.parasift.io.internal.press.article.ExportLines;
import org.parasift.io.internal.press.article.HeadlineLines;
import org.parasift.io.internal.press.article.Headlines;

/**
 * Finds the index fields below the text of a ProQuest article. A story may end with lines such as "Location: …" or
 * "Answer: …", so a sentence is a field only below the title or the publication.
 */
final class ProQuestIndex {
    /** The English labels that may begin the index fields. */
    private static final Pattern INDEX_FIELD = Pattern.compile("(?:Subject|Business indexing term|Location|People"
            + "|Company / organization|Identifier / keyword|Classification|Product name|Ethnicity|Lexile score|Title|URL"
            + "|(?:Narrow|Broad) subject|Event|Alternate title|Publication (?:title|year|date)|ProQuest document ID):");

    /** The lines at the end of a text that look like fields. */
    private static final Pattern CAPTION = Pattern.compile("(?i)(?:caption|credit|illustration|photo)(?U:\\b)");

    private static final Pattern TITLE = Pattern.compile("(?:Title|Titel|Titre|Título|Titolo|Tytuł)\\h?:");
    private static final Pattern SUBHEADING = Pattern.compile("[:;].*");

    private static final int MAX_VALUE_LINES = 6;
    private static final int MAX_TERM_LENGTH = 20;

    private ProQuestIndex() {}

    /** Returns the index of a line that is certainly an index field, or the number of lines. */
    static int anchor(List<ExportLine> lines) {
        int id = ExportLines.last(0, lines.size(), i -> ProQuestSections.isId(lines, i));
        if (id >= 0) {
            return id;
        }
        int field = ExportLines.findLast(lines, line -> ProQuestCitation.isPublicationField(line.text()));
        return field < 0 ? lines.size() : field;
    }

    /** Returns the index of the first index field at or after {@code from}. */
    static int start(List<ExportLine> lines, int from, int anchor, String title) {
        if (anchor == lines.size()) {
            return anchor;
        }
        boolean english = lines.get(anchor).startsWith(INDEX_FIELD);
        boolean spaced = lines.get(anchor).afterGap();
        int start = citationStart(lines, from, anchor, title);
        int below = start;
        for (int i = fieldAbove(lines, from, below); i >= 0; i = fieldAbove(lines, from, below)) {
            ExportLine line = lines.get(i);
            boolean known = line.startsWith(INDEX_FIELD);
            boolean isProse = english ? !known && ExportLines.isProse(line.text()) : holdsProse(line);
            if (isProse || holdsStatement(lines.subList(i, below))) {
                break;
            }
            boolean isTerms = (!english || line.text().contains("; "))
                    && !ExportLines.isProse(line.text())
                    && !line.startsWith(CAPTION);
            if ((known || isTerms) && (line.afterGap() || !spaced)) {
                start = i;
            }
            below = i;
        }
        return start;
    }

    /** Returns the index of the field that repeats the headline, or else of the first one about the publication. */
    private static int citationStart(List<ExportLine> lines, int from, int anchor, String title) {
        Set<String> labels = new HashSet<>();
        int start = anchor;
        int below = anchor;
        for (int i = fieldAbove(lines, from, below); i >= 0; i = fieldAbove(lines, from, below)) {
            String line = lines.get(i).text();
            if (repeats(lines.subList(i, below), title)) {
                return i;
            }
            if (ProQuestCitation.isPublicationField(line) && labels.add(ExportLines.label(line))) {
                start = i;
            }
            below = i;
        }
        return start;
    }

    /** Returns whether the field for the title starts with a text. */
    static boolean listsTitle(List<ExportLine> lines, String text) {
        return lines.stream()
                .anyMatch(line ->
                        line.startsWith(TITLE) && startsWith(line.value().text(), text));
    }

    /** The field may spell the subheading differently, and only the first line of a wrapped headline may be known. */
    private static boolean repeats(List<ExportLine> field, String title) {
        String headline = ExportLines.oneLine(title);
        String value = value(field);
        if (field.getFirst().startsWith(TITLE)
                && startsWith(value, SUBHEADING.matcher(headline).replaceFirst(""))) {
            return true;
        }
        return !headline.isEmpty() && (field.size() > 1 ? value.startsWith(headline) : value.equals(headline));
    }

    /** Compares without case and punctuation. */
    private static boolean startsWith(String value, String text) {
        String letters = HeadlineLines.letters(text);
        return !letters.isEmpty() && HeadlineLines.letters(value).regionMatches(true, 0, letters, 0, letters.length());
    }

    private static boolean holdsStatement(List<ExportLine> field) {
        return ExportLines.isStatement(value(field))
                || field.stream()
                        .anyMatch(line -> ExportLines.isStatement(line.value().text()));
    }

    private static String value(List<ExportLine> field) {
        return ExportLines.value(Headlines.join(field));
    }

    /** Returns the start of the field that ends above a line, or -1 if the lines above it are not a field. */
    private static int fieldAbove(List<ExportLine> lines, int from, int below) {
        for (int i = below - 1; i >= Math.max(from, below - MAX_VALUE_LINES); i--) {
            ExportLine line = lines.get(i);
            if (ExportLines.isField(line.text())) {
                boolean isCell = i == below - 2 && line.value().text().isEmpty();
                boolean isBlock = line.afterGap()
                        && (line.startsWith(INDEX_FIELD) || lines.get(i + 1).continues(line))
                        && lines.subList(i + 1, below).stream().noneMatch(ExportLine::afterGap);
                return i == below - 1 || isCell || isBlock ? i : -1;
            }
        }
        return -1;
    }

    static boolean holdsProse(ExportLine field) {
        String value = field.value().text();
        return ExportLines.isLongProse(value)
                || (value.length() > MAX_TERM_LENGTH && ExportLines.isSentence(value) && !value.contains("; "));
    }
}

package org.parasift.io.internal.press;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.parasift.io.internal.press.article.ExportLine;
import org.parasift.io.internal.press.article.ExportLines;

/**
 * Divides the lines of ProQuest into articles. In text, a line of 60 underscores precedes each section. Those that are
 * not articles, such as the cover page and the bibliography, stay with the article next to them. Without such lines, an
 * article ends with the fields below its number.
 */
final class ProQuestSections {
    static final String RULE = "_".repeat(60);

    /** The document's address, whatever its label. */
    static final Pattern ADDRESS = Pattern.compile("(?:.{1,30}[:：]\\h*+)?https?://\\S*?/docview/\\d");

    /** The document's number, whatever its label. */
    private static final Pattern ID = Pattern.compile(".{0,30}ProQuest.{0,30}[:：]\\h*+(\\d*+)");

    private static final Pattern NUMBER = Pattern.compile("\\d++");
    private static final Pattern PUBLICATION = Pattern.compile("Publication (?:title|info):");
    private static final Pattern LINKS = Pattern.compile("LINKS");

    private static final Set<String> LAST_LABELS =
            Set.of("Document URL", "Copyright", "Last updated", "Database", "Full text availability");

    private ProQuestSections() {}

    /** Returns pieces that add up to the lines. */
    static List<List<ExportLine>> split(List<ExportLine> lines) {
        boolean ruled = lines.stream().anyMatch(ProQuestSections::isRule);
        List<Integer> starts = ruled ? startsAtRules(lines) : startsBelowFields(lines);
        if (starts.isEmpty()) {
            return List.of(lines);
        }
        starts.set(0, 0);
        return ExportLines.cut(lines, starts);
    }

    static boolean isRule(ExportLine line) {
        return line.text().equals(RULE);
    }

    /** Returns the indices of the lines between a full text's label and its index fields. No marker counts there. */
    static BitSet fullTexts(List<ExportLine> lines) {
        BitSet texts = new BitSet();
        boolean inArticle = false;
        int label = -1;
        int rule = -1;
        for (int i = 0; i < lines.size(); i++) {
            ExportLine line = lines.get(i);
            if (isRule(line)) {
                inArticle = true;
                rule = i;
            } else if (rule > label && (ProQuestHeader.isInHeader(line) || line.startsWith(ADDRESS))) {
                // The rule began an article.
                label = inArticle && ProQuestHeader.isFullText(line) ? i : -1;
            } else if (line.startsWith(ADDRESS)) {
                inArticle = true;
            } else if (inArticle && label < 0 && ProQuestHeader.isFullText(line)) {
                label = i;
            } else if (label >= 0 && isSign(lines, i)) {
                texts.set(label, i);
                label = -1;
                inArticle = false;
            }
        }
        return texts;
    }

    /** Returns whether a line is one that only an article has. */
    static boolean isSign(List<ExportLine> lines, int index) {
        ExportLine line = lines.get(index);
        return isId(lines, index) || line.startsWith(ADDRESS) || line.startsWith(PUBLICATION);
    }

    /** Returns whether a line has the label of the document's number. In a table, the number is below it. */
    static boolean isId(List<ExportLine> lines, int index) {
        ExportLine line = lines.get(index);
        if (!line.text().contains("ProQuest") || !line.matches(ID)) {
            return false;
        }
        boolean hasNumber = Character.isDigit(line.text().charAt(line.text().length() - 1));
        return hasNumber || (index + 1 < lines.size() && lines.get(index + 1).matches(NUMBER));
    }

    private static List<Integer> startsAtRules(List<ExportLine> lines) {
        List<Integer> starts = new ArrayList<>();
        BitSet texts = fullTexts(lines);
        int section = 0;
        boolean found = false;
        for (int i = 0; i < lines.size(); i++) {
            if (isRule(lines.get(i)) && !texts.get(i)) {
                section = i;
                found = false;
            } else if (!found && isSign(lines, i)) {
                starts.add(section);
                found = true;
            }
        }
        return starts;
    }

    private static List<Integer> startsBelowFields(List<ExportLine> lines) {
        int[] ids = IntStream.range(0, lines.size()).filter(i -> isId(lines, i)).toArray();
        List<Integer> starts = new ArrayList<>();
        if (ids.length == 0) {
            return starts;
        }
        // A headline may look like a field too. The last article shows the labels in any language.
        Set<String> labels = new HashSet<>(LAST_LABELS);
        lines.subList(ids[ids.length - 1], lines.size()).forEach(line -> labels.add(ExportLines.label(line.text())));
        labels.remove("");
        starts.add(0);
        for (int i = 0; i + 1 < ids.length; i++) {
            starts.add(fieldsEnd(lines.subList(0, ids[i + 1]), ids[i], labels));
        }
        return starts;
    }

    private static int fieldsEnd(List<ExportLine> lines, int id, Set<String> labels) {
        int end = id + 1;
        while (end < lines.size()) {
            String line = lines.get(end).text();
            ExportLine above = lines.get(end - 1);
            boolean isValue = above.value().text().isEmpty() || above.matches(LINKS);
            if (!isValue
                    && !labels.contains(ExportLines.label(line))
                    && !lines.get(end).matches(LINKS)) {
                break;
            }
            end++;
        }
        return end;
    }
}

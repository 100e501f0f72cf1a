package org.parasift.io.internal.press;

import java.util.List;
import java.util.regex.Pattern;
import org.parasift.io.internal.press.article.CoverPage;
import org.parasift.io.internal.press.article.ExportLine;
import org.parasift.io.internal.press.article.ExportLines;

/** Recognizes the list of results that Nexis Uni adds to a download of single files, in any language. */
final class NexisResultList {
    /** "Job Number: 17", or "Job Number: = 17". */
    private static final Pattern JOB = Pattern.compile("\\D{1,40}[:：][\\h=]*+\\d++");

    /** "Documents (25)". */
    private static final Pattern COUNT = Pattern.compile("\\D{1,30}\\(\\d+\\)");

    private static final Pattern RESULT = Pattern.compile("\\d++\\.");
    private static final Pattern FIRST_RESULT = Pattern.compile("1\\.");

    private static final int MAX_LINES_ABOVE_COUNT = 6;
    private static final int MAX_RESULT_LENGTH = 300;

    private NexisResultList() {}

    static boolean matches(List<ExportLine> lines) {
        int count = countIndex(lines);
        return count <= MAX_LINES_ABOVE_COUNT
                && ExportLines.find(lines, count + 1, line -> line.startsWith(FIRST_RESULT)) < lines.size()
                && areResults(ExportLine.texts(lines.subList(count + 1, lines.size())))
                && lines.stream()
                        .noneMatch(line ->
                                line.text().length() > MAX_RESULT_LENGTH && ExportLines.isSentence(line.text()));
    }

    /** Selects the prose on a cover page. If that lists the results, its numbered sentences are headlines. */
    static List<ExportLine> proseIn(List<ExportLine> cover) {
        boolean listsResults = countIndex(cover) < cover.size();
        return CoverPage.proseIn(cover).stream()
                .filter(line -> !listsResults || !line.startsWith(RESULT))
                .toList();
    }

    private static int countIndex(List<ExportLine> lines) {
        int job = ExportLines.find(lines, 0, line -> line.matches(JOB));
        return ExportLines.find(lines, job + 1, line -> line.matches(COUNT));
    }

    /** A headline may be a sentence, but Nexis lists fields such as the search terms too. */
    private static boolean areResults(List<String> lines) {
        return lines.stream().anyMatch(ExportLines::isField) || lines.stream().noneMatch(ExportLines::isStatement);
    }
}

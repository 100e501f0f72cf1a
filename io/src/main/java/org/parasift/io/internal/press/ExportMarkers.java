package org.parasift.io.internal.press;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.parasift.io.internal.press.article.ExportLine;

/** Recognizes the lines with which databases begin and end their articles. */
final class ExportMarkers {
    /** The number of a Factiva article: the code of the source, the day on which it was loaded, and a serial number. */
    static final String ACCESSION_NUMBER = "[A-Za-z0-9]{7,8}\\d{8}[A-Za-z0-9]{8,10}";

    /** Nexis's first line, in a word order that ordinary texts do not use. */
    static final Pattern NEXIS_COUNTER = Pattern.compile(
            "(?i)(?:FOCUS - )?\\d[\\d,.]*+ (?:of|von|de|di|van) \\d[\\d,.]*+ do[ck]ument(?:s|en?|os|i)?");

    /** Nexis's first line in other languages. A story may number its documents in this way too. */
    static final Pattern PLAIN_COUNTER = Pattern.compile("(?i)do[ck]umento? \\d+ (?:of|von|de|sur|di|van) \\d+");

    /** Nexis Uni's last line. */
    static final Pattern END_OF_DOCUMENT = Pattern.compile(
            "(?i)End of Document|Ende des Dokuments|Fin du document|Fin del documento|Einde van (?:het )?document");

    /** Nexis's last field. */
    static final Pattern LOAD_DATE = Pattern.compile("(?i)Load-Date:");

    /** Nexis Uni's bookmark, which is somewhere in the header. */
    static final Pattern BOOKMARK = Pattern.compile("Bookmark_\\d+");

    /** Factiva's last line. A table that was saved as text may have bars between its cells. */
    static final Pattern ACCESSION =
            Pattern.compile("(?:AN[\\h|]++)?(?:Do[ck]umento?|Документ|文件|文書|문서)\\h" + ACCESSION_NUMBER + "[\\h|]*+");

    /** Every export has one of these, which are much faster to search for than its markers. */
    private static final List<String> WORDS = List.of(
            "ument",
            "UMENT",
            "Документ",
            "文件 ",
            "文書 ",
            "문서 ",
            "Load-Date",
            "LOAD-DATE",
            " words\n",
            " words\r",
            "ProQuest",
            ProQuestSections.RULE);

    private ExportMarkers() {}

    /** Returns false for most texts that are not exports, without splitting them. */
    static boolean mayBeIn(String text) {
        return WORDS.stream().anyMatch(text::contains);
    }

    static boolean anyIn(List<ExportLine> lines) {
        return IntStream.range(0, lines.size())
                .anyMatch(i -> isDistinctive(lines, i)
                        || isAmbiguous(lines.get(i))
                        || lines.get(i).hasBookmark(BOOKMARK)
                        || ProQuestSections.isRule(lines.get(i)));
    }

    /** Returns whether the lines have several markers that separate articles even without a header. */
    static boolean recurIn(List<ExportLine> lines) {
        return lines.stream()
                        .filter(line -> line.matches(NEXIS_COUNTER) || endsArticle(line))
                        .count()
                > 1;
    }

    /** Returns whether a user would expect lines that were not split to be an export. */
    static boolean suggestExport(List<ExportLine> lines) {
        return IntStream.range(0, lines.size()).anyMatch(i -> isDistinctive(lines, i))
                || lines.stream().filter(ExportMarkers::isAmbiguous).count() > 1;
    }

    static boolean isCounter(ExportLine line) {
        return line.matches(NEXIS_COUNTER) || line.matches(PLAIN_COUNTER);
    }

    static boolean isOfNexisUni(ExportLine line) {
        return line.hasBookmark(BOOKMARK) || line.matches(END_OF_DOCUMENT);
    }

    static boolean endsArticle(ExportLine line) {
        return line.matches(END_OF_DOCUMENT) || line.matches(ACCESSION);
    }

    private static boolean isDistinctive(List<ExportLine> lines, int index) {
        ExportLine line = lines.get(index);
        return line.matches(NEXIS_COUNTER)
                || line.matches(ACCESSION)
                || line.startsWith(LOAD_DATE)
                || ProQuestSections.isId(lines, index)
                || FactivaHeader.startsAt(lines, index);
    }

    private static boolean isAmbiguous(ExportLine line) {
        return line.matches(PLAIN_COUNTER) || line.matches(END_OF_DOCUMENT);
    }
}

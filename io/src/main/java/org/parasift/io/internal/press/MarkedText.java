package org.parasift.io.internal.press;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the text exports of Nexis, Nexis Uni and Factiva, in which a line marks the start or end of each article. */
final class MarkedText {
    private static final String COUNTER = "(?i:(?:FOCUS - )?\\d+ (?:of|von|de|di|van) \\d+ do[ck]ument(?:s|en?|os|i)?"
            + "|do[ck]umento? \\d+ (?:of|von|de|sur|di|van) \\d+)";

    /** The counter of Nexis begins an article; the other markers end one. */
    private static final Pattern MARKER = Pattern.compile("(?m)^[\\h\\f]*+(?:(?<nexis>" + COUNTER + ")|"
            + ExportLines.END_OF_DOCUMENT + "|(?<factiva>(?:AN\\h++)?(?:Do[ck]umento?|Документ|文件|文書|문서) "
            + ExportLines.ACCESSION_NUMBER + "))\\h*+(?:\\R|\\z)");

    /** Every marker has one of these, which are much faster to search for. */
    private static final List<String> MARKER_WORDS = List.of("ument", "UMENT", "Документ ", "文件 ", "文書 ", "문서 ");

    /** The fields that can follow the date if there is no headline. A headline may start with "SYRIA:" too. */
    private static final Pattern NEXIS_FIELD =
            Pattern.compile("(?:BYLINE|SECTION|LENGTH|DATELINE|AUTOR|RUBRIK|LÄNGE|AUTEUR|RUBRIQUE|LONGUEUR):");

    private static final int MAX_TITLE_LINES = 5;

    private MarkedText() {}

    static List<PressArticle> articles(String text) {
        if (MARKER_WORDS.stream().noneMatch(text::contains)) {
            return List.of();
        }
        List<PressArticle> articles = split(text).stream()
                .map(piece -> citation(piece).withText(piece))
                .toList();
        return articles.size() == 1 && articles.get(0).date().isEmpty() ? List.of() : articles;
    }

    /** Returns pieces that add up to the text, or none if it has no marker. */
    private static List<String> split(String text) {
        List<String> pieces = new ArrayList<>();
        int contentEnd = text.stripTrailing().length();
        int start = 0;
        boolean first = true;
        for (Matcher marker = MARKER.matcher(text); marker.find(); first = false) {
            boolean begins = marker.group("nexis") != null;
            int end = begins ? marker.start() : marker.end();
            // A cover page stays with the first article.
            if (!(begins && first)
                    && end < contentEnd
                    && !text.substring(start, end).isBlank()) {
                pieces.add(text.substring(start, end));
                start = end;
            }
        }
        if (!first) {
            pieces.add(text.substring(start));
        }
        return pieces;
    }

    private static Citation citation(String piece) {
        Matcher marker = MARKER.matcher(piece);
        if (!marker.find()) {
            return Citation.NONE;
        }
        if (marker.group("nexis") != null) {
            return nexisCitation(piece.substring(marker.end()).lines().toList());
        }
        List<String> lines = ExportLines.of(piece);
        return marker.group("factiva") != null ? FactivaHeader.inText(lines) : NexisUniHeader.read(lines);
    }

    /** Reads the centred source, date and edition, and the wrapped headline below them. */
    private static Citation nexisCitation(List<String> lines) {
        int source = ExportLines.find(lines, 0, line -> !line.isBlank() && !ExportLines.isCopyright(line.strip()));
        int date = ExportLines.find(lines, source + 1, line -> PressDate.isDateLine(line.strip()));
        if (date >= ExportLines.find(lines, source, MarkedText::isNexisField)) {
            return new Citation("", ExportLines.at(lines, source), "");
        }
        String title = lines.stream()
                .skip(date + 1L)
                .dropWhile(line -> line.isBlank() || line.startsWith("    "))
                .takeWhile(line -> !line.isBlank() && !isNexisField(line))
                .limit(MAX_TITLE_LINES)
                .collect(Collectors.joining(" "));
        return new Citation(title, lines.get(source), lines.get(date));
    }

    private static boolean isNexisField(String line) {
        return NEXIS_FIELD.matcher(line).lookingAt();
    }
}

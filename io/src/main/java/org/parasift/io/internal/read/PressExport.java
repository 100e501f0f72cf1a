package org.parasift.io.internal.read;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits plain-text downloads from Nexis and Factiva into articles. */
final class PressExport {
    /** Group 1 begins an article; the other markers end one. */
    private static final Pattern MARKER = Pattern.compile(
            "(?m)^[\\h\\f]*+(?:((?i:(?:FOCUS - )?\\d+ of \\d+ documents?|do[ck]ument \\d+ (?:of|von) \\d+))|(?i:End of Document)|Do[ck]ument [A-Za-z0-9]{7,8}\\d{8}[A-Za-z0-9]{8,10})\\h*+(?:\\R|\\z)");

    private PressExport() {}

    /** Returns pieces that add up to the text. Any other text is a single piece. */
    static List<String> split(String text) {
        List<String> pieces = new ArrayList<>();
        int contentEnd = text.stripTrailing().length();
        int start = 0;
        Matcher marker = MARKER.matcher(text.contains("ument") || text.contains("UMENT") ? text : "");
        for (boolean first = true; marker.find(); first = false) {
            boolean begins = marker.group(1) != null;
            int end = begins ? marker.start() : marker.end();
            // A cover page stays with the first article.
            if (!(begins && first)
                    && end < contentEnd
                    && !text.substring(start, end).isBlank()) {
                pieces.add(text.substring(start, end));
                start = end;
            }
        }
        pieces.add(text.substring(start));
        return pieces;
    }
}

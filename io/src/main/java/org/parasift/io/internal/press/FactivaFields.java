package org.parasift.io.internal.press;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.parasift.io.internal.press.article.ArticleParts;
import org.parasift.io.internal.press.article.Citation;
import org.parasift.io.internal.press.article.CoverPage;
import org.parasift.io.internal.press.article.ExportLine;
import org.parasift.io.internal.press.article.ExportLines;
import org.parasift.io.internal.press.article.PressDate;

/** Reads a Factiva article that was saved with its indexing. Each value follows its code, in the same line or below it. */
final class FactivaFields {
    /** The lead paragraphs, the other paragraphs, corrections and captions. */
    static final Set<String> PROSE_CODES = Set.of("LP", "TD", "CX", "ART");

    /** Companies, industries, subjects and regions, whose values have the form "gdip : Diplomacy". */
    private static final Set<String> INDEX_CODES = Set.of("CO", "IN", "NS", "RE");

    /** The other fields below the text. */
    private static final Set<String> CLOSING_CODES = Set.of("CT", "RF", "IPC", "IPD", "PUB", "AN");

    /** The codes that may begin a sentence. */
    private static final Set<String> WORD_CODES = Set.of("ART", "CT", "RF", "IPC", "PUB", "AN", "LP");

    /** The codes that can follow the headline, apart from the author's. */
    private static final Set<String> CODES_BELOW_HEADLINE = Set.of("CR", "WC", "PD", "SN");

    private static final Pattern CODE = Pattern.compile("(CLM|SE|HD|BY|CR|WC|PD|ET|SN|SC|NGC|GC|ED|PG|VOL|LA|CY"
            + "|LP|TD|CX|ART|CT|RF|CO|IN|NS|RE|IPC|IPD|PUB|AN)(?:[\\h|]++|$)");

    private FactivaFields() {}

    static Optional<ArticleParts> read(List<ExportLine> lines, int markers) {
        Map<String, String> fields = new HashMap<>();
        List<ExportLine> body = new ArrayList<>();
        String code = "";
        boolean spaced = false;
        int first = lines.size();
        for (int i = 0; i < lines.size(); i++) {
            ExportLine value = lines.get(i);
            Matcher next = CODE.matcher(value.text());
            if (next.lookingAt()
                    && (!PROSE_CODES.contains(code) || endsProse(next, lines, i))
                    && (!code.equals("HD") || endsHeadline(next, value, spaced))) {
                code = next.group(1);
                spaced = isSpaced(next);
                value = value.from(next.end());
                first = Math.min(first, i);
            }
            // Prose that follows the header without a code is the story too.
            if (PROSE_CODES.contains(code) || (fields.containsKey("SN") && isUncoded(code, fields, value))) {
                body.add(value);
            } else if (code.equals("HD")) {
                fields.merge(code, withoutBar(value.text()), (above, line) -> above + " " + line);
            } else if (!value.text().isEmpty()) {
                fields.putIfAbsent(code, withoutBar(value.text()));
            }
        }
        if (!fields.containsKey("SN") || !PressDate.hasYear(fields.getOrDefault("PD", ""))) {
            return Optional.empty();
        }
        Citation citation = new Citation(
                fields.getOrDefault("HD", ""), fields.getOrDefault("SN", ""), fields.getOrDefault("PD", ""));
        return Optional.of(new ArticleParts(
                citation, first, body, CoverPage.proseIn(lines.subList(0, first)), markers + 2, false));
    }

    /** A line of the story may start with "IN" or "AN", and a cell of its table may be "CO". */
    private static boolean endsProse(Matcher code, List<ExportLine> lines, int index) {
        String rest = lines.get(index).text().substring(code.end());
        if (INDEX_CODES.contains(code.group(1))) {
            boolean isBelow = rest.isEmpty() && index + 1 < lines.size();
            return (isBelow ? lines.get(index + 1).text() : rest).contains(" : ");
        }
        String name = code.group(1);
        boolean mayBeWord = WORD_CODES.contains(name) && isSpaced(code);
        return !mayBeWord && (PROSE_CODES.contains(name) || CLOSING_CODES.contains(name));
    }

    /**
     * A further line of a headline in capitals may start with "IN" or "BY".
     *
     * @param spaced whether one space followed the headline's own code, so that it may follow the author's too
     */
    private static boolean endsHeadline(Matcher code, ExportLine line, boolean spaced) {
        boolean mayBeWord = isSpaced(code) && line.text().codePoints().noneMatch(Character::isLowerCase);
        String name = code.group(1);
        return !mayBeWord || CODES_BELOW_HEADLINE.contains(name) || (spaced && name.equals("BY"));
    }

    /** Returns whether one space follows a code, and not a tab, a bar or the end of its line. */
    private static boolean isSpaced(Matcher code) {
        return code.group().equals(code.group(1) + " ");
    }

    private static boolean isUncoded(String code, Map<String, String> fields, ExportLine line) {
        return fields.containsKey(code)
                && !INDEX_CODES.contains(code)
                && ExportLines.isLongProse(line.text())
                && !ExportLines.isCopyright(line.text());
    }

    /** A table that was saved as text may have a bar after each cell. */
    private static String withoutBar(String value) {
        return value.endsWith("|") ? value.substring(0, value.length() - 1) : value;
    }
}

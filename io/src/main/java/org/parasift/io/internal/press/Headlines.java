package org.parasift.io.internal.press;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the further lines of a headline in a header without labels. Only their wording tells them from a section or an
 * author. A line that reads as a headline joins the title. One that could be either is <em>doubtful</em>, and begins the
 * body, where the model classifies it like any other paragraph.
 */
final class Headlines {
    static final int MAX_LINES = 5;

    static final Pattern BYLINE = Pattern.compile("(?iu:By|Von|Par|Por|Di|Door)\\h\\p{Lu}");

    /** A byline in other words, such as "From our correspondent" or "A. Writer, Political Editor". */
    private static final Pattern CREDIT = Pattern.compile("(?iu)\\b(?:reported|reporting|written|edited|compiled) by\\b"
            + "|\\b(?:[ck]orrespond[ae]nt(?:s|e|in)?|reporters?|editor|writers?)(?:$|,| (?:in|at|of|à) )"
            + "|envoyée?s? spécia|propos recueillis|\\w@\\w|://");

    private static final Pattern OPEN_END = Pattern.compile("[;:,–—-]$");

    /** A word that no name has, unlike "of", "the" or "van". */
    private static final Pattern COMMON_WORD = Pattern.compile("\\h\\p{Ll}{4}");

    /** A phrase in a script without capitals, which may have no spaces either. */
    private static final Pattern UNCASED_PHRASE = Pattern.compile("(?:\\p{Lo}[\\p{M}\\p{P}\\h]*+){12}");

    private static final Pattern NAME_SEPARATOR = Pattern.compile("[,;/&|(]| (?:and|und|et|y|e|en) ");
    private static final Pattern WORD = Pattern.compile("\\p{L}{2}\\H*+");

    private static final int MIN_WORDS = 3;
    private static final int MIN_CAPITALIZED_WORDS = 5;

    private Headlines() {}

    /** Returns the index of the first line of the headline that includes a known line. It is at least {@code limit}. */
    static int start(List<ExportLine> lines, int known, int limit) {
        int start = known;
        while (start > Math.max(limit, known - MAX_LINES + 1) && leadsTo(lines.get(start - 1), lines.get(start))) {
            start--;
        }
        return start;
    }

    /** Returns the index after the headline that includes a known line. It is at most {@code limit}. */
    static int end(List<ExportLine> lines, int known, int limit) {
        int end = Math.min(known + 1, limit);
        while (end < limit && follows(lines.get(end - 1), lines.get(end))) {
            end++;
        }
        return end;
    }

    /** Returns the doubtful lines directly above a title. A blank line sets off a cover page, unless that is one line. */
    static List<ExportLine> doubtfulAbove(List<ExportLine> lines, int title, int limit) {
        List<ExportLine> notes = CoverPage.proseIn(lines.subList(limit, title));
        int start = title;
        while (start > Math.max(limit, title - MAX_LINES + 1)) {
            ExportLine line = lines.get(start - 1);
            String text = line.text();
            boolean setOff = lines.get(start).afterGap() && (title > 1 || ExportLines.isCounter(text));
            boolean repeated = text.equals(lines.get(title).text());
            if (setOff || repeated || isCover(line) || notes.contains(line) || !mayBelong(text)) {
                break;
            }
            start--;
        }
        return lines.subList(start, title);
    }

    /** Returns the doubtful ones of the lines between a title and the next part of its header. A byline ends them. */
    static List<ExportLine> doubtfulBelow(List<ExportLine> lines) {
        return lines.stream().takeWhile(line -> mayBelong(line.text())).toList();
    }

    /** Returns whether a line may be part of a headline, as "By Friday, envoys leave" may but "By Ann Writer" may not. */
    static boolean mayBelong(String line) {
        return !namesAuthor(line) && !ExportLines.isNotice(line);
    }

    /** Returns whether a line is certainly a byline. */
    static boolean namesAuthor(String line) {
        return BYLINE.matcher(line).lookingAt()
                && (CREDIT.matcher(line).find() || !COMMON_WORD.matcher(line).find());
    }

    static String join(List<ExportLine> lines) {
        return String.join(" ", ExportLine.texts(lines));
    }

    /** Returns whether a line reads as a headline, and not as names such as "Heard on the Street". */
    static boolean isPhrase(String line) {
        if (isByline(line) || ExportLines.isNotice(line)) {
            return false;
        }
        return (words(line) >= MIN_WORDS && COMMON_WORD.matcher(line).find())
                || NAME_SEPARATOR.splitAsStream(line).anyMatch(name -> words(name) >= MIN_CAPITALIZED_WORDS)
                || UNCASED_PHRASE.matcher(line).find();
    }

    /** Returns whether a line ends with punctuation that announces another. */
    static boolean isOpen(String line) {
        return OPEN_END.matcher(line).find();
    }

    private static boolean leadsTo(ExportLine above, ExportLine line) {
        if (line.afterGap()) {
            return false;
        }
        if (isBullet(line)) {
            return isBullet(above) || !isCover(above);
        }
        return !isCover(above) && (isBroken(above, line) || isPhrase(above.text()));
    }

    /** Returns whether a line above a headline is a note, or an entry of a cover page or a table of contents. */
    private static boolean isCover(ExportLine line) {
        String text = line.text();
        return text.endsWith(".") || text.contains("\t") || text.contains("....") || ExportLines.isListItem(text);
    }

    /** Some newspapers list the main points below the headline. */
    private static boolean isBullet(ExportLine line) {
        return line.text().startsWith("• ") && !line.text().endsWith(".");
    }

    private static boolean follows(ExportLine above, ExportLine line) {
        return isPhrase(line.text()) || (isBroken(above, line) && !isByline(line.text()));
    }

    private static boolean isBroken(ExportLine above, ExportLine line) {
        return line.formatting().continued()
                || isOpen(above.text())
                || (!line.afterGap() && Character.isLowerCase(line.text().charAt(0)));
    }

    private static boolean isByline(String line) {
        return BYLINE.matcher(line).lookingAt() || CREDIT.matcher(line).find();
    }

    private static long words(String text) {
        return WORD.matcher(text).results().count();
    }
}

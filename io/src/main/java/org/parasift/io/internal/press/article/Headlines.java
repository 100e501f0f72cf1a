package org.parasift.io.internal.press.article;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/**
 * Finds the further lines of a headline in a header without labels. Only their wording tells them from a section or an
 * author. A line that reads as a headline joins the title. One that could be either is <em>doubtful</em>, and begins the
 * body as a subheading, which the model may not remove. Adjacent two-word names form the title together if the
 * layout does not show which is the headline.
 */
public final class Headlines {
    public static final int MAX_LINES = 5;

    private static final Pattern OPEN_END = Pattern.compile("[;:,–—-]$");

    /** An entry with a bullet or a page number. Any other item may be a headline, such as "3. Weltkrieg droht". */
    private static final Pattern CONTENTS_ENTRY = Pattern.compile("•.*|.*\\d");

    private static final Pattern FULL_STOP = Pattern.compile("\\P{Lu}\\.$");

    /** A phrase in a script without capitals, which may have no spaces either. */
    private static final Pattern UNCASED_PHRASE = Pattern.compile("(?:\\p{Lo}[\\p{M}\\p{P}\\h]*+){12}");

    private static final Pattern NAME_SEPARATOR = Pattern.compile("[,;/&|(]| (?:and|und|et|y|e|en) ");
    private static final Pattern NAME = Pattern.compile("\\p{Lu}[\\p{L}\\p{M}-]++\\h\\p{Lu}[\\p{L}\\p{M}-]++");
    private static final Pattern WORD = Pattern.compile("\\p{L}{2}\\H*+");

    private static final int MIN_WORDS = 3;
    private static final int MIN_CAPITALIZED_WORDS = 5;
    private static final int MIN_WORDS_OF_NOTE = 8;
    private static final int MAX_LINES_WITHOUT_COVER = 2;

    private Headlines() {}

    /** Returns the index of the first line of the headline that includes a known line. It is at least {@code limit}. */
    public static int start(List<ExportLine> lines, int known, int limit) {
        return startOfRun(lines, known, limit, Headlines::leadsTo);
    }

    /** Returns the index after the headline that includes a known line. It is at most {@code limit}. */
    public static int end(List<ExportLine> lines, int known, int limit) {
        return endOfRun(lines, known, limit, Headlines::follows);
    }

    /**
     * Returns the first index of the run of names that includes a line. If the layout does not show the headline, any of
     * "World News", "Truce Holds" and "Ann Writer" could be it, so all of them form the title.
     */
    public static int startOfNames(List<ExportLine> lines, int index, int limit) {
        return startOfRun(lines, index, limit, Headlines::areNames);
    }

    /** Returns the index after the run of names that includes a line; see {@link #startOfNames}. */
    public static int endOfNames(List<ExportLine> lines, int index, int limit) {
        return endOfRun(lines, index, limit, Headlines::areNames);
    }

    /**
     * Returns the doubtful lines directly above a title. A blank line sets off a cover page, unless that is one or two
     * separate lines. A single sentence may be a note or a headline, such as "Talks resume in the U.S.".
     */
    public static List<ExportLine> doubtfulAbove(List<ExportLine> lines, int title, int limit) {
        List<ExportLine> notes = CoverPage.proseIn(lines.subList(limit, title));
        boolean hasCover =
                title > MAX_LINES_WITHOUT_COVER || (title > 1 && !lines.get(1).afterGap());
        int start = title;
        while (start > Math.max(limit, title - MAX_LINES + 1)) {
            ExportLine line = lines.get(start - 1);
            String text = line.text();
            boolean setOff = lines.get(start).afterGap() && (hasCover || ExportLines.isCounter(text));
            boolean opensHeadline = start <= MAX_LINES_WITHOUT_COVER && !line.matches(CONTENTS_ENTRY);
            boolean isListed = isEntry(text) && !opensHeadline;
            boolean repeated = text.equals(lines.get(title).text());
            boolean endsProse = start > limit + 1 && !line.afterGap() && notes.contains(lines.get(start - 2));
            boolean isNote = (notes.contains(line) || text.endsWith("."))
                    && (endsProse || (lines.get(start).afterGap() && readsAsNote(text)));
            if (setOff || repeated || isListed || isNote || !mayBelong(text)) {
                break;
            }
            start--;
        }
        return lines.subList(start, title);
    }

    /** Returns the doubtful ones of the lines between a title and the next part of its header. */
    public static List<ExportLine> doubtfulBelow(List<ExportLine> lines) {
        return lines.stream().filter(line -> mayBelong(line.text())).toList();
    }

    /** Returns whether a line may be part of a headline, as "By Friday, envoys leave" may but "By Ann Writer" may not. */
    public static boolean mayBelong(String line) {
        return !Bylines.isCertain(line) && !ExportLines.isCertainNotice(line);
    }

    public static String join(List<ExportLine> lines) {
        return String.join(" ", ExportLine.texts(lines));
    }

    /** Returns whether a line reads as a headline, and not as names such as "Heard on the Street". */
    public static boolean isPhrase(String line) {
        if (Bylines.mayBe(line) || ExportLines.isNotice(line)) {
            return false;
        }
        return (words(line) >= MIN_WORDS && Bylines.hasCommonWord(line))
                || NAME_SEPARATOR.splitAsStream(line).anyMatch(name -> words(name) >= MIN_CAPITALIZED_WORDS)
                || UNCASED_PHRASE.matcher(line).find();
    }

    /** Returns whether a line ends with punctuation that announces another. */
    public static boolean isOpen(String line) {
        return OPEN_END.matcher(line).find();
    }

    private static int startOfRun(
            List<ExportLine> lines, int index, int limit, BiPredicate<ExportLine, ExportLine> joined) {
        int start = index;
        while (start > Math.max(limit, index - MAX_LINES + 1) && joined.test(lines.get(start - 1), lines.get(start))) {
            start--;
        }
        return start;
    }

    private static int endOfRun(
            List<ExportLine> lines, int index, int limit, BiPredicate<ExportLine, ExportLine> joined) {
        int end = Math.min(index + 1, limit);
        while (end < limit && joined.test(lines.get(end - 1), lines.get(end))) {
            end++;
        }
        return end;
    }

    private static boolean areNames(ExportLine above, ExportLine line) {
        return !line.afterGap() && !line.text().equals(above.text()) && isName(above) && isName(line);
    }

    /** Returns whether a line has the form of "Ann Writer" or "Ann Writer and Ben Author". */
    private static boolean isName(ExportLine line) {
        return !Bylines.mayBe(line.text())
                && NAME_SEPARATOR.splitAsStream(line.text()).map(String::strip).allMatch(NAME.asMatchPredicate());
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
        return line.text().endsWith(".") || isEntry(line.text());
    }

    /** Returns whether a sentence is unlike the headlines "The war is over." and "Talks resume in the U.S.". */
    private static boolean readsAsNote(String line) {
        return ExportLines.isLongProse(line) || (FULL_STOP.matcher(line).find() && words(line) >= MIN_WORDS_OF_NOTE);
    }

    private static boolean isEntry(String line) {
        return line.contains("\t") || line.contains("....") || ExportLines.isListItem(line);
    }

    /** Some newspapers list the main points below the headline. */
    private static boolean isBullet(ExportLine line) {
        return line.text().startsWith("• ") && !line.text().endsWith(".");
    }

    private static boolean follows(ExportLine above, ExportLine line) {
        return isPhrase(line.text()) || (isBroken(above, line) && !Bylines.mayBe(line.text()));
    }

    private static boolean isBroken(ExportLine above, ExportLine line) {
        return line.formatting().continued()
                || isOpen(above.text())
                || (!line.afterGap() && Character.isLowerCase(line.text().charAt(0)));
    }

    private static long words(String text) {
        return WORD.matcher(text).results().count();
    }
}

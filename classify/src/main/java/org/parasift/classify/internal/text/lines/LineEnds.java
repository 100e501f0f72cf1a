package org.parasift.classify.internal.text.lines;

import java.util.Set;
import org.parasift.classify.internal.text.SentenceEnds;
import org.parasift.features.internal.text.Chars;

/** Tests whether a line starts or ends in the middle of a sentence. */
public final class LineEnds {
    /** Words that do not end a sentence or a headline. */
    private static final Set<String> OPEN_WORDS = Set.of(("a an the of to in on by and or but with from at for that as"
                    + " said told is was were has had its their between against than into")
            .split(" ", -1));

    private LineEnds() {}

    /** Tests for final punctuation that the next line does not continue. */
    public static boolean endsSentence(String line, String next) {
        int end = SentenceEnds.lastBefore(line, line.length(), SentenceEnds.CLOSERS);
        // U.S. | troops      said." | , he added
        boolean goesOn = (SentenceEnds.isAbbreviation(line, end) && startsLowerCase(next)) || next.startsWith(",");
        return end >= 0 && ".!?…:".indexOf(line.charAt(end)) >= 0 && !goesOn;
    }

    /** Tests for an initial or a short title, such as "U.S." or "Gen.", at the end of a line. */
    public static boolean endsWithAbbreviation(String line) {
        return SentenceEnds.isAbbreviation(line, line.length() - 1);
    }

    /** Tests for a final comma, a divided word or a word such as "the". */
    public static boolean endsOpen(String line) {
        if (line.endsWith(".")) {
            return false;
        }
        int space = line.lastIndexOf(' ');
        return space > 0
                && (",(“".indexOf(line.charAt(line.length() - 1)) >= 0
                        || (line.endsWith("-") && Chars.isLetter(line.charAt(line.length() - 2)))
                        || (line.indexOf(' ') < space && OPEN_WORDS.contains(line.substring(space + 1))));
    }

    /** Tests whether a line starts in mid-sentence. */
    public static boolean resumes(String line) {
        return startsLowerCase(line)
                || (!line.isEmpty() && ",.;:)’”".indexOf(line.charAt(0)) >= 0 && !line.startsWith(".."))
                || line.startsWith("'s ");
    }

    /** Tests for an ordinary lower-case first word, unlike "iPhone", "example.org" or "user42". */
    public static boolean startsLowerCase(String line) {
        int end = 0;
        while (end < line.length() && Chars.isLower(line.charAt(end))) {
            end++;
        }
        return end > 0
                && (end == line.length()
                        || " ,;-'’)\"”".indexOf(line.charAt(end)) >= 0
                        || (".!?:".indexOf(line.charAt(end)) >= 0
                                && (end + 1 == line.length() || " \"”’)".indexOf(line.charAt(end + 1)) >= 0)));
    }
}

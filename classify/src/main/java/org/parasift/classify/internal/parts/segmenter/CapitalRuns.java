package org.parasift.classify.internal.parts.segmenter;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.text.Chars;

/**
 * Finds the headlines in capitals between the sentences of a flattened paragraph. No punctuation ends them, so the gap model
 * is rarely sure of their end.
 *
 * <pre>
 * the ministry said. [SENATOR SLAMS PENTAGON OVER DELAYED DRONE CONTRACT] The army accuses
 * the ministry said.[SENATOR SLAMS PENTAGON OVER DELAYED DRONE CONTRACT]The army accuses
 * </pre>
 *
 * <p>Capitals are no headline if they are quoted, are part of a sentence, are numbered, or end like a sentence, a dateline or a speaker's
 * name. A word that may start the next sentence is left to it.
 *
 * <p>A run has at least seven words. If it has 48 characters or more, {@code NetworkWorker} adds 2 to its log-odds of
 * spam.
 *
 * <p>The end of a run can be wrong in both directions. An acronym of over five letters that starts the next sentence can
 * become part of the run, if the text uses it nowhere else. Conversely, a headline's short last word is left out if a
 * name follows it.
 */
final class CapitalRuns {
    /** Fewer words are usually a subheading. */
    private static final int FEWEST_WORDS = 7;

    /** The fewest letters of an average word. */
    private static final int MEAN_WORD = 3;

    /** A shorter stretch without small letters is not examined. */
    private static final int SHORTEST = 14;

    /** A longer one is prose in capitals. Two headlines in a row fit. */
    private static final int LONGEST = 250;

    /** The most letters of an abbreviation with a full stop, such as {@code CALIF.} */
    private static final int ABBREVIATION = 5;

    /** The most characters of a stretch that may belong to the sentence before it, as in {@code via REUTERS)}, or after it. */
    private static final int LONGEST_TAIL = 24;

    /** The numbering of a section, as in a treaty or a communiqué. */
    private static final Pattern NUMBERED = Pattern.compile(
            "(?:[IVX]+|[A-H]|\\d{1,2}(?:\\.\\d{1,2})?)[.)] |(?:ANNEX|ARTICLE|CHAPTER|PART|SECTION) (?:\\d+|[IVX]+)(?U:\\b)");

    /** A short word before a name or a title may be an acronym, as in {@code NATO Secretary}. None precedes a function word. */
    private static final Pattern ACRONYM_BEFORE_NAME = Pattern.compile("[A-Z]{2,5} (?!(?:"
            + "The|An|This|That|These|Those|Some|Many|Both|He|She|It|We|They|There|His|Her|Its|Their|"
            + "And|But|However|If|When|While|Though|Although|As|After|At|By|During|For|In|On|Since|With"
            + ")(?U:\\b))[A-Z][a-z]");

    private static final String OPENING_MARKS = "\"“'‘";
    private static final String LAST_SIGNS = "\"”'’%?";

    private final String text;
    private final QuotationMarks marks;
    private final List<Run> runs = new ArrayList<>();
    private int subheadings;
    private @Nullable Set<String> acronyms;

    /** A range of the text; {@code end} is exclusive. */
    record Run(int start, int end) {}

    private CapitalRuns(String text) {
        this.text = text;
        this.marks = new QuotationMarks(text);
    }

    /** Returns the runs of a text in order. It has none if it is mostly in capitals, or uses them for its subheadings. */
    static List<Run> find(String text) {
        return new CapitalRuns(text).find();
    }

    private List<Run> find() {
        long inCapitals = 0;
        // Each stretch that is long enough covers one of the probed characters.
        for (int probe = SHORTEST - 1; probe < text.length(); probe += SHORTEST) {
            int from = probe;
            while (from >= 0 && !Chars.isLower(text.charAt(from))) {
                from--;
            }
            int to = probe;
            while (to < text.length() && !Chars.isLower(text.charAt(to))) {
                to++;
            }
            if (to - from > SHORTEST) {
                inCapitals += to - from;
                if (from >= 0 && to - from <= LONGEST) {
                    examine(from + 1, to);
                }
                probe = to;
            }
        }
        boolean isStyle = 2 * inCapitals > text.length() || (subheadings > 1 && subheadings >= runs.size());
        return isStyle ? List.of() : runs;
    }

    /** Records the headline or subheading in a stretch without small letters, if it has one. */
    private void examine(int from, int to) {
        int start = start(from, to);
        int end = start < 0 ? -1 : end(start, to);
        int words = end > start && to - end <= LONGEST_TAIL ? headingWords(start, end) : 0;
        if (words < 2 || isQuoted(start, end)) {
            return;
        }
        if (words < FEWEST_WORDS
                || text.charAt(end - 1) == '?'
                || NUMBERED.matcher(text).region(start, end).lookingAt()) {
            subheadings++;
        } else {
            runs.add(new Run(start, end));
            marks.restartAt(end);
        }
    }

    /** Returns the offset after the end of the previous sentence or credit, or -1. */
    private int start(int from, int to) {
        for (int mark = from; mark < Math.min(to - 2, from + LONGEST_TAIL); mark++) {
            char c = text.charAt(mark);
            if ((Words.isTerminator(c) || c == ')') && !isBetweenInitials(mark)) {
                int end = mark + 1;
                while (end < to && (Words.isTerminator(text.charAt(end)) || closes(end, to))) {
                    end++;
                }
                int start = end;
                while (start < to && Chars.isSpace(text.charAt(start))) {
                    start++;
                }
                if (start < to && !continuesNumberOrDate(end, start)) {
                    return start;
                }
            }
        }
        return -1;
    }

    // U.|S.      but not: said.|U.S.
    private boolean isBetweenInitials(int mark) {
        return Chars.isUpper(text.charAt(mark - 1))
                && Chars.isUpper(text.charAt(mark + 1))
                && text.charAt(mark + 2) == '.';
    }

    /** Without a space after it, a straight mark may instead open a quotation that ends with the stretch. */
    private boolean closes(int at, int to) {
        boolean opens = text.charAt(at) == '"'
                && at + 1 < to
                && Chars.isLetter(text.charAt(at + 1))
                && !marks.isOpenAt(at)
                && text.substring(at + 1, to).contains("\"");
        return Words.isCloser(text.charAt(at)) && !opens;
    }

    // 3.|5      Nov. |20
    private boolean continuesNumberOrDate(int end, int start) {
        return Chars.isDigit(text.charAt(start)) && (start == end || !SentenceBoundaries.endsSentence(text, end));
    }

    /** Returns the end of the heading, before every word that may start the next sentence, or -1. */
    private int end(int start, int to) {
        if (to == text.length()) {
            return trimEnd(start, to);
        }
        boolean isGlued = !Chars.isSpace(text.charAt(start - 1));
        int capitalsEnd = to;
        while (capitalsEnd > start && !Chars.isUpper(text.charAt(capitalsEnd - 1))) {
            capitalsEnd--;
        }
        int word = wordStart(start, capitalsEnd);
        if (capitalsEnd < to && !isGlued && !mayStartSentence(word, capitalsEnd)) {
            return -1; // THE UNITED NATIONS SECURITY COUNCIL met
        }
        // DEAL|The      but: DEAL |O'Neill      DEAL |NATO said
        int next = withOpeningMarks(start, isGlued && capitalsEnd == to && startsGluedWord(to - 1) ? to - 1 : word);
        // DEAL |A NATO Council      and, where paragraphs have no space between them: |DEALFBI Director
        for (int end = trimEnd(start, next); end < next && end > start; end = trimEnd(start, next)) {
            word = wordStart(start, end);
            boolean mayBeStory = (Chars.isLetterOrDigit(text.charAt(next)) && mayStartSentence(word, end))
                    || ACRONYM_BEFORE_NAME
                            .matcher(text)
                            .region(word, text.length())
                            .lookingAt();
            if (!isGlued && !mayBeStory) {
                break;
            }
            next = withOpeningMarks(start, word);
            isGlued = false;
        }
        return trimEnd(start, withOpenQuotation(start, next));
    }

    // but not: NGOs      AP-Norc      O'Neill
    private boolean startsGluedWord(int capital) {
        boolean isPlural = text.charAt(capital + 1) == 's'
                && text.charAt(capital) != 'A'
                && (capital + 2 == text.length() || !Chars.isLetter(text.charAt(capital + 2)));
        char before = text.charAt(capital - 1);
        boolean isName = (before == '\'' || before == '’') && "OD".indexOf(text.charAt(capital - 2)) >= 0;
        return !isPlural && !isName && before != '-';
    }

    /** Tests a word for A, I, initials, a number, or an acronym that the prose uses too. */
    private boolean mayStartSentence(int from, int to) {
        int end = from;
        while (end < to && Chars.isUpper(text.charAt(end))) {
            end++;
        }
        return end == from + 1 || Chars.isDigit(text.charAt(from)) || acronyms().contains(text.substring(from, end));
    }

    /** Returns the words in capitals that follow a word in small letters. */
    private Set<String> acronyms() {
        if (acronyms == null) {
            acronyms = new HashSet<>();
            for (int space = text.indexOf(' ', 1); space >= 0; space = text.indexOf(' ', space + 1)) {
                int end = space + 1;
                while (end < text.length() && Chars.isUpper(text.charAt(end))) {
                    end++;
                }
                if (end > space + 2 && Chars.isLower(text.charAt(space - 1))) {
                    acronyms.add(text.substring(space + 1, end));
                }
            }
        }
        return acronyms;
    }

    /** A straight single mark without a space before it closes a phrase of the heading instead. */
    private int withOpeningMarks(int start, int next) {
        int at = next;
        while (at > start
                && ("([\"“‘".indexOf(text.charAt(at - 1)) >= 0
                        || (text.charAt(at - 1) == '\'' && Chars.isSpace(text.charAt(at - 2))))) {
            at--;
        }
        return at;
    }

    // DEAL|“BIG NEWS: The      but not: SENATOR: “NO DEAL'|The
    private int withOpenQuotation(int start, int next) {
        int mark = marks.last(start, next);
        boolean isOpen = mark > start
                && (text.charAt(mark) == '“' || (text.charAt(mark) == '"' && marks.last(start, mark) < 0))
                && !Chars.isSpace(text.charAt(mark - 1));
        return isOpen ? mark : next;
    }

    /** Counts the words of a heading. Returns 0 for sentences, and for the short words and figures of a table. */
    private int headingWords(int start, int end) {
        int words = 0;
        int letters = 0;
        int inWord = 0;
        for (int at = start; at <= end; at++) {
            char c = at < end ? text.charAt(at) : ' ';
            if (c == '!' || (c == '.' && inWord > ABBREVIATION)) {
                return 0;
            }
            words += Chars.isSpace(c) && inWord > 0 ? 1 : 0;
            letters += Chars.isUpper(c) ? 1 : 0;
            inWord = Chars.isSpace(c) ? 0 : inWord + (Chars.isUpper(c) ? 1 : 0);
        }
        boolean isHeading = letters >= MEAN_WORD * words
                && 3 * letters >= 2 * (end - start)
                && isLetterDigitOr(OPENING_MARKS, start)
                && isLetterDigitOr(LAST_SIGNS, end - 1);
        return isHeading ? words : 0;
    }

    private boolean isLetterDigitOr(String signs, int at) {
        return Chars.isLetterOrDigit(text.charAt(at)) || signs.indexOf(text.charAt(at)) >= 0;
    }

    /** Tests whether a heading is a quotation, or lies in one. */
    private boolean isQuoted(int start, int end) {
        boolean isMarked = OPENING_MARKS.indexOf(text.charAt(start)) >= 0;
        if ((isMarked || text.charAt(start - 1) == '\'') && Words.isCloser(text.charAt(end - 1))) {
            return true;
        }
        return marks.encloses(isMarked ? start + 1 : start, end);
    }

    private int wordStart(int start, int end) {
        int at = end;
        while (at > start && !Chars.isSpace(text.charAt(at - 1)) && "\"“".indexOf(text.charAt(at - 1)) < 0) {
            at--;
        }
        return at;
    }

    private int trimEnd(int start, int end) {
        int at = end;
        while (at > start && Chars.isSpace(text.charAt(at - 1))) {
            at--;
        }
        return at;
    }
}

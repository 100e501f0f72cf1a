package org.parasift.io.internal.markup;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import org.jsoup.nodes.Element;

/**
 * Joins the text of HTML or XML elements into lines. Whitespace collapses to one space, blocks are separated by an empty
 * line, and the words of adjacent inline elements do not run together.
 *
 * <pre>
 * {@code <a>Share</a><a>Tweet</a>          }Share Tweet
 * {@code <span>Oduya</span>March 4         }Oduya March 4
 * {@code <b>Iran</b>ian, <span>T</span>he  }Iranian, The
 * </pre>
 */
final class TextLines {
    /** Elements that only style letters and can occur within a word. */
    private static final Set<String> FORMATTING =
            names("b i em strong u s strike del ins sub sup small big font mark tt code kbd samp var abbr acronym dfn"
                    + " cite q bdi bdo wbr nobr ruby rb rt hi emph seg c g");

    private final StringBuilder text = new StringBuilder();
    private final StringBuilder line = new StringBuilder();

    /** Inline elements that began since the last text. */
    private final Deque<Element> begun = new ArrayDeque<>();

    private boolean ended;
    private boolean unitEnded;
    private int piece;
    private boolean gap;

    /** Returns the element names in a space-separated list. */
    static Set<String> names(String list) {
        return Set.of(list.split(" ", -1));
    }

    /** Adds text, including its whitespace. */
    void add(String words) {
        if (words.isEmpty() || (line.length() == 0 && words.equals(" "))) {
            return;
        }
        char before = line.length() == 0 ? ' ' : line.charAt(line.length() - 1);
        String shown = begun.isEmpty() ? words : Marks.write(words, begun, before);
        if (runsTogether(before, shown.charAt(0))) {
            line.append(' ');
        }
        if (ended || !begun.isEmpty()) {
            piece = line.length();
        }
        line.append(shown);
        begun.clear();
        ended = false;
        unitEnded = false;
    }

    /** Returns whether two adjacent words would wrongly merge into one. */
    private boolean runsTogether(char before, char after) {
        if (!Character.isLetterOrDigit(before) || !Character.isLetterOrDigit(after)) {
            return false;
        }
        boolean unit = unitEnded || begun.stream().anyMatch(element -> !isFormatting(element));
        boolean capital = Character.isLowerCase(before) && Character.isUpperCase(after);
        if (ended && !begun.isEmpty()) {
            boolean initial = line.length() - piece == 1 && Character.isLetter(before);
            return unit ? !initial : capital;
        }
        return (unit && capital) || begun.stream().anyMatch(element -> Marks.NOTES.contains(element.normalName()));
    }

    private static boolean isFormatting(Element element) {
        return FORMATTING.contains(element.normalName());
    }

    /** Starts an inline element. */
    void begin(Element inline) {
        begun.push(inline);
    }

    /** Ends an inline element; one without text has no effect. */
    void end(Element inline) {
        if (begun.isEmpty()) {
            ended = true;
            unitEnded |= !isFormatting(inline);
        } else {
            begun.pop();
        }
    }

    /** Marks the start or end of a block. */
    void endBlock() {
        endLine();
        gap = true;
    }

    /** Ends a line of preformatted text, in which empty lines are kept. */
    void endLine() {
        String shown = line.length() == 0 ? "" : collapsed();
        if (!shown.isEmpty()) {
            text.append(gap && text.length() > 0 ? "\n" : "").append(shown).append('\n');
        }
        gap = shown.isEmpty();
        line.setLength(0);
        piece = 0;
        begun.clear();
        ended = false;
        unitEnded = false;
    }

    /** Returns the current line with each run of whitespace replaced by one space. */
    private String collapsed() {
        char[] chars = new char[line.length()];
        line.getChars(0, chars.length, chars, 0);
        int length = 0;
        for (char c : chars) {
            if (!isSpace(c)) {
                chars[length++] = c;
            } else if (length > 0 && chars[length - 1] != ' ') {
                chars[length++] = ' ';
            }
        }
        return new String(chars, 0, length).strip();
    }

    private static boolean isSpace(char c) {
        return c <= ' ' && (c == ' ' || c == '\n' || c == '\t' || c == '\r' || c == '\f' || c == 0);
    }

    /** Returns the length of a text without the HTML whitespace at its ends. */
    static int trimmedLength(String words) {
        int start = 0;
        int end = words.length();
        while (start < end && isSpace(words.charAt(start))) {
            start++;
        }
        while (start < end && isSpace(words.charAt(end - 1))) {
            end--;
        }
        return end - start;
    }

    /** Returns the current line, whose whitespace is not collapsed yet. It changes with the next call. */
    CharSequence line() {
        return line;
    }

    /** Returns the length of the completed lines. */
    int length() {
        return text.length();
    }

    /** Returns all lines, each with a line feed. */
    String text() {
        endBlock();
        return text.toString();
    }
}

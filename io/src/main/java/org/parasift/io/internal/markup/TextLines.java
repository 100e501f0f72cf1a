package org.parasift.io.internal.markup;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import org.jsoup.nodes.Element;

/**
 * Puts the text of a page's or an XML file's elements together, as a reader sees it: white space counts as one blank, an
 * empty line stands between blocks, and words of inline elements that stand side by side do not run together.
 *
 * <pre>
 * {@code <a>Share</a><a>Tweet</a>          }Share Tweet
 * {@code <span>Oduya</span>March 4         }Oduya March 4
 * {@code <b>Iran</b>ian, <span>T</span>he  }Iranian, The
 * </pre>
 */
final class TextLines {
    /** Elements that change how letters look and stand within words. */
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

    /** A set of elements' names, which the list separates by blanks. */
    static Set<String> names(String list) {
        return Set.of(list.split(" ", -1));
    }

    /** Text with its white space. */
    void add(String words) {
        if (words.isEmpty()) {
            return;
        }
        if (line.length() > 0 && runsTogether(line.charAt(line.length() - 1), words.charAt(0))) {
            line.append(' ');
        }
        if (ended || !begun.isEmpty()) {
            piece = line.length();
        }
        line.append(words);
        begun.clear();
        ended = false;
        unitEnded = false;
    }

    /** Whether two words stand side by side that no reader takes for one. */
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
        return unit && capital;
    }

    private static boolean isFormatting(Element element) {
        return FORMATTING.contains(element.normalName());
    }

    /** An inline element begins. */
    void begin(Element inline) {
        begun.push(inline);
    }

    /** An inline element ends; one without text has never been there. */
    void end(Element inline) {
        if (begun.isEmpty()) {
            ended = true;
            unitEnded |= !isFormatting(inline);
        } else {
            begun.pop();
        }
    }

    /** A block begins or ends. */
    void endBlock() {
        endLine();
        gap = true;
    }

    /** A line ends within preformatted text, where an empty line is one. */
    void endLine() {
        StringBuilder words = new StringBuilder(line.length());
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            boolean space = c == ' ' || c == '\n' || c == '\t' || c == '\r' || c == '\f' || c == 0;
            if (!space) {
                words.append(c);
            } else if (words.length() > 0 && words.charAt(words.length() - 1) != ' ') {
                words.append(' ');
            }
        }
        String shown = words.toString().strip();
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

    /** All lines, each with its end. */
    String text() {
        endBlock();
        return text.toString();
    }
}

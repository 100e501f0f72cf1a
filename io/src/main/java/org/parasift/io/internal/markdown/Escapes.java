package org.parasift.io.internal.markdown;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Node;
import org.commonmark.node.Text;

/**
 * Adds text to a node. The renderer escapes it, with these corrections:
 *
 * <pre>{@code
 * \+ 5, \:-, \~a\~                    escaped, because they would start a list, a table or struck-out text
 * AT&T, a_b, 3.5 m, a > b, a | b      not escaped where they cannot be markup, so that they stay searchable
 * }</pre>
 */
final class Escapes {
    private static final Pattern DECIMAL = Pattern.compile("\\d{1,9}\\.(?=\\d)");
    private static final Pattern ENTITY = Pattern.compile("&#?\\w{1,32}+;");

    /** Where a text is written, which decides what it could be mistaken for. */
    enum Place {
        LINE_START,
        WITHIN_LINE,
        HEADING,
        CELL
    }

    private Escapes() {}

    /** Appends a text that is not empty. */
    static void addText(Node parent, String text, Place place) {
        int done = place == Place.LINE_START ? addLineStart(parent, text) : 0;
        for (int i = done; i < text.length(); i++) {
            char c = text.charAt(i);
            // "# Top #" would lose its last word.
            boolean escaped = c == '~' || (c == '#' && place == Place.HEADING && i == text.length() - 1);
            if (escaped || isHarmless(text, i, place)) {
                addRest(parent, text.substring(done, i));
                parent.appendChild(verbatim(escaped ? "\\" + c : String.valueOf(c)));
                done = i + 1;
            }
        }
        addRest(parent, text.substring(done));
    }

    /** Appends the start of a line if the renderer would write it badly, and returns its length. */
    private static int addLineStart(Node parent, String text) {
        if ("+:>|".indexOf(text.charAt(0)) >= 0) {
            parent.appendChild(verbatim("\\" + text.charAt(0)));
            return 1;
        }
        Matcher decimal = DECIMAL.matcher(text);
        if (decimal.lookingAt()) {
            parent.appendChild(verbatim(decimal.group()));
            return decimal.end();
        }
        return 0;
    }

    private static boolean isHarmless(String text, int at, Place place) {
        return switch (text.charAt(at)) {
            case '&' -> !ENTITY.matcher(text).region(at, text.length()).lookingAt();
            case '_' -> isInWord(text, at);
            // A tag needs its opening bracket, and a table its delimiter row, whose first character is escaped.
            case '>' -> true;
            case '|' -> place != Place.CELL;
            default -> false;
        };
    }

    private static boolean isInWord(String text, int at) {
        return at > 0
                && at + 1 < text.length()
                && Character.isLetterOrDigit(text.charAt(at - 1))
                && Character.isLetterOrDigit(text.charAt(at + 1));
    }

    private static void addRest(Node parent, String text) {
        if (!text.isEmpty()) {
            parent.appendChild(new Text(text));
        }
    }

    /** Returns a node that the renderer writes as it is. */
    static Node verbatim(String markdown) {
        HtmlInline node = new HtmlInline();
        node.setLiteral(markdown);
        return node;
    }
}

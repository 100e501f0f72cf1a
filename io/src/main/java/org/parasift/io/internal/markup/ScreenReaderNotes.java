package org.parasift.io.internal.markup;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jspecify.annotations.Nullable;

/**
 * Finds text for screen readers that would become part of a sentence, such as {@code , opens new tab} in a link. A note
 * that is alone on its line may be a headline or the only text of a table cell, so it is left to the markup model.
 */
final class ScreenReaderNotes {
    /** The class names of CSS frameworks and content management systems, with any prefix or suffix. */
    private static final Pattern CLASS = Pattern.compile("""
            (?<! [a-z] ) ( sr [-_]? (only|text) | show-for-sr | element-invisible )
            | visually [-_]? hid | hid(e|den) [-_]? visually | screen [-_]? reader | off [-_]? screen
            | assistive [-_]? text | a11y [-_]? (hidden|only)
            """, Pattern.COMMENTS);

    /** Every match of {@link #CLASS} contains one of these, which are much faster to search for. */
    private static final List<String> CLASS_PARTS =
            List.of("sr", "visually", "screen", "invisible", "assistive", "a11y");

    /** Similar names of text that is visible, at least on some screens. */
    private static final Pattern VISIBLE = Pattern.compile("""
            (?<! focus: ) not [-_]? (sr|visually)                          # not-sr-only
            | :sr-only | only@                                             # max-sm:sr-only
            | screen [-_]? readers? [-_]* (hid|ignore|friendly)            # screen-reader-hidden
            | (hid(e|den) [-_]? (from|for) | not? ) [-_]? screen [-_]? reader    # hide-from-screenreader
            """, Pattern.COMMENTS);

    /** Declarations that clip an element to nothing, or move it far off the screen. */
    private static final Pattern STYLE = Pattern.compile("""
            (?<! [\\w-] ) (
                clip \\s*:\\s* rect\\( ( [\\s,]* [01] (px)? ){4} \\s* \\)
              | clip-path \\s*:\\s* inset\\( \\s* (50|100)%
              | (left|top|text-indent) \\s*:\\s* - ( \\d{4,} px | \\d{3,} r?em ) )
            """, Pattern.COMMENTS | Pattern.CASE_INSENSITIVE);

    /** A box of one pixel hides its text if it also has {@code overflow: hidden}. */
    private static final Pattern ONE_PIXEL = Pattern.compile("(?i)(?<![\\w-])width\\s*:\\s*1px");

    private static final Pattern CUTS_OVERFLOW = Pattern.compile("(?i)overflow\\s*:\\s*(hidden|clip)");

    /** Elements whose text is not on the line, such as the title of an icon. */
    private static final Set<String> NOT_TEXT = TextLines.names("svg template noscript select");

    /** The most nodes on each side of a note that are searched for other text, which keeps the time linear. */
    private static final int MAX_NEIGHBOURS = 16;

    private ScreenReaderNotes() {}

    /**
     * Returns whether an element with this style attribute is a note on a line that has other text. Mere punctuation is no
     * note: it separates words that only their style sets apart, such as a kicker and its headline.
     */
    static boolean interruptsLine(Element element, String style) {
        return isNote(element, style)
                && (hasTextBeside(element, Node::previousSibling) || hasTextBeside(element, Node::nextSibling))
                && element.wholeText().codePoints().anyMatch(Character::isLetterOrDigit);
    }

    private static boolean isNote(Element element, String style) {
        return element.attributesSize() > 0
                && (hasNoteClass(element.attributes().get("class")) || (!style.isEmpty() && hasNoteStyle(style)));
    }

    private static boolean hasNoteClass(String classes) {
        String names = classes.toLowerCase(Locale.ROOT);
        for (String part : CLASS_PARTS) {
            if (names.contains(part)) {
                return CLASS.matcher(names).find() && !VISIBLE.matcher(names).find();
            }
        }
        return false;
    }

    private static boolean hasNoteStyle(String style) {
        return STYLE.matcher(style).find()
                || (ONE_PIXEL.matcher(style).find()
                        && CUTS_OVERFLOW.matcher(style).find());
    }

    /** Searches in one direction, through the enclosing inline elements, until the line ends. */
    private static boolean hasTextBeside(Element note, Function<Node, @Nullable Node> direction) {
        Node node = note;
        for (int i = 0; i < MAX_NEIGHBOURS; i++) {
            Node sibling = direction.apply(node);
            Node next = sibling == null ? node.parentNode() : sibling;
            if (next == null || endsLine(next)) {
                return false;
            }
            if (sibling != null && hasText(sibling)) {
                return true;
            }
            node = next;
        }
        return false;
    }

    private static boolean endsLine(Node node) {
        return node instanceof Element element && (element.isBlock() || element.nameIs("br"));
    }

    private static boolean hasText(Node node) {
        if (node instanceof Element element) {
            return !NOT_TEXT.contains(element.normalName())
                    && !isNote(element, element.attr("style"))
                    && element.childNodes().stream().anyMatch(ScreenReaderNotes::hasText);
        }
        return node instanceof TextNode text && TextLines.trimmedLength(text.getWholeText()) > 0;
    }
}

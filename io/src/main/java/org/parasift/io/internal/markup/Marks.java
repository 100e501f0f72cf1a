package org.parasift.io.internal.markup;

import java.util.Collection;
import java.util.Set;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.parasift.io.internal.numerals.Numerals;

/**
 * Writes footnote marks and raised or lowered numerals so that they stay distinct from the text before them. A raised
 * numeral that the markup does not identify as a footnote may be an exponent, so it stays raised.
 *
 * <pre>
 * {@code 47<sup><a href="#n1">1</a></sup>  }47[1]
 * {@code 47<sup>1</sup>, 10<sup>-6</sup>   }47¹, 10⁻⁶
 * {@code 4<sup>th</sup>, H<sub>2</sub>O    }4th, H2O
 * </pre>
 */
final class Marks {
    /** The XML elements that hold a note or refer to one. */
    static final Set<String> NOTES = Set.of("xref", "fn", "note", "footnote");

    private static final Pattern LABEL = Pattern.compile("\\d{1,3}[a-z]?([,–-] ?\\d{1,3})*|[a-z]|[ivx]+");
    private static final Pattern NOTE =
            Pattern.compile("(?i)(foot|end|side)-?note|noteref|fnref|(?U:\\b)(fn|citation)(?U:\\b)");
    private static final Pattern RAISED = Pattern.compile("(?i)(?U:\\b)sup(er(script)?)?(?U:\\b)");

    private Marks() {}

    /** Returns how to write the text at the start of some inline elements, after the character {@code before}. */
    static String write(String words, Collection<Element> elements, char before) {
        String mark = words.strip();
        if (mark.length() > Numerals.MAX_LENGTH
                || (mark.length() > 4 && mark.chars().noneMatch(Character::isDigit))) {
            return words;
        }
        boolean attached = !Character.isWhitespace(before) && before != '[' && before != '(';
        if (attached && LABEL.matcher(mark).matches() && elements.stream().anyMatch(Marks::isNote)) {
            return words.replace(mark, "[" + mark + "]");
        }
        if (before == '[' || !Numerals.isNumeral(mark)) {
            return words;
        }
        if (elements.stream().anyMatch(Marks::isRaised)) {
            return Numerals.raise(words);
        }
        return Numerals.isPartOfFigure(before) && elements.stream().anyMatch(element -> element.nameIs("sub"))
                ? Numerals.lower(words)
                : words;
    }

    private static boolean isNote(Element element) {
        String link = element.attr("href") + element.attr("target");
        return NOTES.contains(element.normalName())
                || (link.length() > 1 && link.startsWith("#"))
                || (element.hasAttr("href") && (element.parentNameIs("sup") || link.matches(".*#_?(ftn|fn|edn).*")))
                || NOTE.matcher(element.className() + " " + element.id() + " " + element.attr("role"))
                        .find();
    }

    private static boolean isRaised(Element element) {
        return element.nameIs("sup")
                || RAISED.matcher(element.className() + " " + element.attr("style") + " " + element.attr("rend"))
                        .find();
    }
}

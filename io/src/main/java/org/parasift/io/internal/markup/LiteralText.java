package org.parasift.io.internal.markup;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jsoup.parser.Tag;
import org.parasift.classify.internal.text.html.MarkdownLiterals;

/**
 * Protects the parts of a value that are not HTML while its tags are converted.
 *
 * <pre>{@code
 * <https://a.example>, <name of sender>, x<y     angle brackets that are not tags
 * | Monday | closed<br>all day |                 a line break in a Markdown table
 * `<b>`, fenced code, [a](/b?c&copy=1)           Markdown code and link targets
 * }</pre>
 *
 * The indentation of code and list items is kept too.
 */
final class LiteralText {
    /** The characters that HTML interprets. Each is replaced by a noncharacter, which Unicode reserves for such use. */
    private static final String SPECIAL = "<& \t";

    private static final char FIRST_PLACEHOLDER = '\uFDD0';

    private static final Pattern BRACKET =
            Pattern.compile("<(/?)([a-zA-Z][\\w:.-]*+)(?=[\\s>=]|/\\s*+>|$)([^<>]*+)(>?)|<(?=/|[a-zA-Z])");
    private static final Pattern ATTRIBUTE = Pattern.compile("\\w=|=\\s*+[\"']");
    private static final Pattern QUOTED_ATTRIBUTE = Pattern.compile("\\w=[\"']");

    /** Elements that are often left unclosed. Other names, as in {@code <address>}, are more likely placeholders. */
    private static final Set<String> UNCLOSED = TextLines.names(
            "br hr wbr img p div span li ul ol dl dt dd table thead tbody tfoot tr td th h1 h2 h3 h4 h5 h6 blockquote"
                    + " figure figcaption pre center font small big a b i u em strong sub sup html head body");

    /** With this many paragraphs and divisions, an unclosed element is more likely cut off than a placeholder. */
    private static final int MANY_BLOCKS = 3;

    private static final Pattern BLOCK_END = Pattern.compile("(?i)</(p|div)>");

    /** A heading, list item, quotation, table row or fence, bold text, or a link. */
    private static final Pattern MARKDOWN =
            Pattern.compile("(?m)^(?:#{1,6} |[-*>|] |```)|\\*\\*\\w|\\]\\((?:https?:|/)");

    private static final Pattern ESCAPED_BRACKET = Pattern.compile("(?i)&(?:lt|#0*+60|#x0*+3c)");

    private final String value;
    private final BitSet literal = new BitSet();

    private LiteralText(String value) {
        this.value = value;
    }

    /**
     * Applies a conversion of HTML to everything but the literal parts of a value.
     *
     * @param html whether the value is HTML throughout, so that it has no Markdown and every element name is a tag
     */
    static String convert(String value, boolean html, UnaryOperator<String> conversion) {
        if (hasPlaceholder(value)) {
            return conversion.apply(value);
        }
        LiteralText text = new LiteralText(value);
        if (!html) {
            text.literal.or(MarkdownLiterals.in(value));
        }
        text.markBrackets(html || text.hasManyBlocks());
        return text.literal.isEmpty() ? conversion.apply(value) : restore(conversion.apply(text.masked()));
    }

    /** Replaces the angle brackets that are not tags with character references. See {@link #convert} for {@code html}. */
    static String withEscapedBrackets(String value, boolean html) {
        LiteralText text = new LiteralText(value);
        text.markBrackets(html || text.hasManyBlocks());
        StringBuilder escaped = new StringBuilder();
        int done = 0;
        for (int at = text.literal.nextSetBit(0); at >= 0; at = text.literal.nextSetBit(at + 1)) {
            escaped.append(value, done, at).append("&lt;");
            done = at + 1;
        }
        return escaped.append(value, done, value.length()).toString();
    }

    /** Returns whether a value is Markdown with stray tags. One that escapes an angle bracket is HTML. */
    static boolean isMarkdown(String value) {
        return MARKDOWN.matcher(value).find()
                && !ESCAPED_BRACKET.matcher(value).find()
                && !new LiteralText(value).hasManyBlocks();
    }

    /** Returns whether a text starts with a comment or the tag of a standard element. */
    static boolean startsWithTag(String text) {
        Matcher bracket = BRACKET.matcher(text);
        String name = bracket.lookingAt() ? bracket.group(2) : null;
        return text.startsWith("<!") || (name != null && Tag.isKnownTag(name.toLowerCase(Locale.ROOT)));
    }

    private static boolean hasPlaceholder(String value) {
        return IntStream.range(0, SPECIAL.length()).anyMatch(i -> value.indexOf(FIRST_PLACEHOLDER + i) >= 0);
    }

    private static boolean isPlaceholder(int c) {
        return c >= FIRST_PLACEHOLDER && c < FIRST_PLACEHOLDER + SPECIAL.length();
    }

    private boolean hasManyBlocks() {
        return BLOCK_END
                        .matcher(value)
                        .results()
                        .filter(tag -> !literal.get(tag.start()))
                        .count()
                >= MANY_BLOCKS;
    }

    private void markBrackets(boolean html) {
        List<MatchResult> brackets = brackets();
        Set<String> opened = new HashSet<>();
        Set<String> closed = new HashSet<>();
        for (MatchResult bracket : brackets) {
            if (bracket.group(2) != null && !literal.get(bracket.start())) {
                (bracket.group(1).isEmpty() ? opened : closed)
                        .add(bracket.group(2).toLowerCase(Locale.ROOT));
            }
        }
        for (MatchResult bracket : brackets) {
            if (bracket.group(2) == null || !isTag(bracket, html, opened, closed)) {
                literal.set(bracket.start());
            }
        }
    }

    /** Tries the pattern only where a bracket is; a search would try it at every character. */
    private List<MatchResult> brackets() {
        List<MatchResult> brackets = new ArrayList<>();
        Matcher bracket = BRACKET.matcher(value);
        for (int at = value.indexOf('<'); at >= 0; at = value.indexOf('<', at + 1)) {
            if (bracket.region(at, value.length()).lookingAt()) {
                brackets.add(bracket.toMatchResult());
            }
        }
        return brackets;
    }

    private boolean isTag(MatchResult bracket, boolean html, Set<String> opened, Set<String> closed) {
        String name = bracket.group(2).toLowerCase(Locale.ROOT);
        String attributes = bracket.group(3);
        boolean known = Tag.isKnownTag(name) || (html && name.contains("-"));
        // cut off, or with a bracket in an attribute      <img alt="a < b">
        if (bracket.group(4).isEmpty()) {
            return (html && (known || bracket.end() == value.length()))
                    || QUOTED_ATTRIBUTE.matcher(attributes).find();
        }
        // end tag                                         </p>, <o:p></o:p>
        if (!bracket.group(1).isEmpty()) {
            return known || opened.contains(name) || html;
        }
        // syntax that prose does not have                 <amp-img src=a>, <page-break/>
        if (attributes.endsWith("/") || ATTRIBUTE.matcher(attributes).find()) {
            return true;
        }
        // a name and perhaps more words                   <br>, <video controls></video>, but not <a few words>
        boolean phrase = name.length() == 1 && attributes.strip().contains(" ");
        return (known && html)
                || (closed.contains(name) && !phrase)
                || (attributes.isBlank() && UNCLOSED.contains(name));
    }

    private String masked() {
        char[] chars = value.toCharArray();
        for (int i = literal.nextSetBit(0); i >= 0; i = literal.nextSetBit(i + 1)) {
            int special = SPECIAL.indexOf(chars[i]);
            chars[i] = special < 0 ? chars[i] : (char) (FIRST_PLACEHOLDER + special);
        }
        return new String(chars);
    }

    private static String restore(String text) {
        char[] chars = text.toCharArray();
        for (int i = 0; i < chars.length; i++) {
            chars[i] = isPlaceholder(chars[i]) ? SPECIAL.charAt(chars[i] - FIRST_PLACEHOLDER) : chars[i];
        }
        return new String(chars);
    }
}

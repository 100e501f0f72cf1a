package org.parasift.io.internal.markup;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Attributes;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.parser.Parser;
import org.jsoup.parser.Tag;
import org.jsoup.select.NodeFilter;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.parts.markup.PageBuilder;
import org.parasift.classify.internal.text.html.HtmlCheck;
import org.parasift.io.internal.markdown.Outline;
import org.parasift.io.internal.markdown.OutlineBuilder;

/**
 * Extracts the visible text of HTML: one line per block, with an empty line between blocks. Preformatted text keeps its
 * lines. Navigation and other boilerplate stay, because removing them is the model's job.
 */
public final class HtmlText {
    /** Block-level elements that jsoup treats as inline. */
    private static final Set<String> ALSO_BLOCKS = TextLines.names("br summary legend");

    private static final List<String> OTHER_NAMES = List.of("id", "role", "itemprop", "data-testid", "data-component");
    private static final Set<String> PREFORMATTED = TextLines.names("pre listing xmp plaintext textarea");
    private static final Pattern KEEPS_LINES = Pattern.compile("(?i)white-space\\s*:\\s*(pre|break-spaces)");

    private static final Pattern BLOCK = Pattern.compile("(?i)display\\s*:\\s*(block|flex|grid|table|list-item)");

    private static final Pattern BLOCKS = Pattern.compile("(?i)</(p|div)\\s*>");

    private static final int HEAD = 4096;

    private HtmlText() {}

    /** Returns the text of a page or fragment. */
    public static String of(String html) {
        return new Source(html, false).text();
    }

    /** Returns the text of a page or fragment with its structure and metadata. */
    public static WebPage page(String id, String html) {
        return page(id, html, notice -> {});
    }

    /** Reads a page, and tells {@code notices} about text that is in the page's data but not displayed. */
    public static WebPage page(String id, String html, Consumer<String> notices) {
        return parsePage(id, html, notices, false).page();
    }

    /** A page, with its outline if one was requested. */
    public record Parsed(WebPage page, Optional<Outline> outline) {}

    /** Reads a page as {@link #page(String, String, Consumer)} does, and records its outline in the same pass if asked. */
    public static Parsed parsePage(String id, String html, Consumer<String> notices, boolean outlined) {
        return new Source(html, outlined).page(id, notices);
    }

    /** A parsed page, whose text can be read before its id is known. Not thread-safe. */
    static final class Source {
        final String html;
        private final Document page;
        private final boolean outlined;

        /** The displayed text, or null if it has to be read. */
        private @Nullable Lines displayed;

        Source(String html, boolean outlined) {
            this.html = html;
            this.page = parse(html);
            this.outlined = outlined;
        }

        String text() {
            Lines lines = html.contains("articleBody") ? withDeclaredBody(declared(""), notice -> {}) : displayed();
            return lines.text.text();
        }

        Parsed page(String id, Consumer<String> notices) {
            DeclaredMetadata declared = declared(id);
            Lines lines = withDeclaredBody(declared, notices);
            String text = lines.text.text();
            return new Parsed(
                    lines.structure.build(
                            id, text, declared.metadata(), declared.titles(), declared.description(), declared.body()),
                    Optional.ofNullable(lines.outline).map(outline -> outline.build(text, declared.base())));
        }

        private DeclaredMetadata declared(String id) {
            DeclaredMetadata declared = new DeclaredMetadata(id);
            page.filter((node, depth) -> {
                if (node instanceof Element element) {
                    declared.visit(element);
                }
                return node.nameIs("svg") ? NodeFilter.FilterResult.SKIP_ENTIRELY : NodeFilter.FilterResult.CONTINUE;
            });
            return declared;
        }

        private Lines withDeclaredBody(DeclaredMetadata declared, Consumer<String> notices) {
            Lines shown = displayed();
            // Templates often escape HTML that is already escaped.
            String plain = Parser.unescapeEntities(Parser.unescapeEntities(declared.body(), true), true);
            PageData.Rest rest = new PageData(shown.text.text(), notices)
                    .rest(page, HtmlCheck.hasTag(plain) ? ofFragment(plain) : plain, declared.headline());
            if (rest.text().isEmpty()) {
                return shown;
            }
            displayed = null; // another pass changes the state of its visibility
            Lines lines = new Lines(shown.visibility, false, outlined);
            lines.rest = rest;
            page.filter(lines);
            return lines;
        }

        private Lines displayed() {
            if (displayed == null) {
                displayed = read(page, new Visibility(html), false, outlined);
            }
            return displayed;
        }
    }

    private static Document parse(String html) {
        Parser parser = Parser.htmlParser();
        if (isXhtml(html.substring(0, Math.min(HEAD, html.length())).stripLeading())) {
            parser.tagSet().onNewTag(tag -> tag.set(Tag.SelfClose));
        }
        return Jsoup.parse(html, "", parser);
    }

    private static Lines read(Document page, Visibility visibility, boolean looseLines, boolean outlined) {
        Lines lines = new Lines(visibility, looseLines, outlined);
        page.filter(lines);
        if (visibility.reveal()) {
            lines = new Lines(visibility, looseLines, outlined);
            page.filter(lines);
        }
        return lines;
    }

    /**
     * Returns the text of a table cell or JSON field if it is HTML, and otherwise the value itself. Line breaks separate
     * paragraphs in HTML that has no paragraph tags, as content management systems store it. {@link LiteralText} is kept as
     * it is, and does not make a value HTML.
     */
    public static String ofValue(String value) {
        if (!HtmlCheck.isHtml(value)) {
            return value;
        }
        return isPage(value) ? of(value) : LiteralText.convert(value, isAllHtml(value), HtmlText::ofFragment);
    }

    /** Returns whether a value has blocks, and tags at its start and in its last line, unlike text with a stray tag. */
    private static boolean isAllHtml(String value) {
        String trimmed = value.strip();
        return LiteralText.startsWithTag(trimmed)
                && trimmed.lastIndexOf('<') > trimmed.lastIndexOf('\n')
                && BLOCKS.matcher(value).find();
    }

    /** Returns the text of a value that is known to be HTML. */
    static String ofFragment(String value) {
        return readFragment(value, false).text.text();
    }

    /**
     * Returns the outline of a value that is not a page, if it is HTML and was converted to the given text. Markdown with a
     * stray tag has none.
     */
    public static Optional<Outline> outlineOfFragment(String value, String text) {
        if (text.equals(value) || !HtmlCheck.isHtml(value) || (!isAllHtml(value) && LiteralText.isMarkdown(value))) {
            return Optional.empty();
        }
        Lines lines = readFragment(LiteralText.withEscapedBrackets(value, isAllHtml(value)), true);
        return Optional.ofNullable(lines.outline).map(outline -> outline.build(lines.text.text(), ""));
    }

    private static Lines readFragment(String value, boolean outlined) {
        String html = BLOCKS.matcher(value).find() ? value : "<div style=\"white-space:pre-line\">" + value + "</div>";
        return read(parse(html), new Visibility(html), true, outlined);
    }

    /** Returns whether a value is a complete HTML document rather than text or a fragment. */
    public static boolean isPage(String value) {
        return HtmlCheck.isPage(value);
    }

    /** Returns whether any element may be self-closing, as in XML. */
    private static boolean isXhtml(String head) {
        int root = head.indexOf("<html");
        int end = head.indexOf('>', Math.max(0, root));
        return head.startsWith("<?xml")
                || head.substring(0, Math.max(0, root)).contains("//DTD XHTML")
                || (root >= 0 && end > 0 && head.substring(root, end).contains("http://www.w3.org/1999/xhtml"));
    }

    private static final class Lines implements NodeFilter {
        final TextLines text = new TextLines();
        final PageBuilder structure = new PageBuilder();
        /** Null unless Markdown is written. */
        final @Nullable OutlineBuilder outline;
        /** The part of the story that is still to be inserted. */
        PageData.Rest rest = PageData.Rest.NONE;

        private final Visibility visibility;
        /** Whether line breaks in text outside all elements end paragraphs, as in plain text with an embedded post. */
        private final boolean looseLines;
        /** Whether the open element at each depth is a block. */
        private final BitSet blocks = new BitSet();
        /** The depth of the outermost open element that keeps line breaks, or -1. */
        private int preformatted = -1;

        Lines(Visibility visibility, boolean looseLines, boolean outlined) {
            this.outline = outlined ? new OutlineBuilder() : null;
            this.visibility = visibility;
            this.looseLines = looseLines;
        }

        @Override
        public FilterResult head(Node node, int depth) {
            if (node instanceof TextNode words) {
                add(words.getWholeText(), looseLines && words.parentNameIs("body"));
            } else if (node instanceof Element element) {
                String tag = element.normalName();
                String style = element.attributesSize() == 0
                        ? ""
                        : element.attributes().get("style");
                if (visibility.skips(element, style)) {
                    if (tag.equals("iframe") || tag.equals("video") || tag.equals("select")) {
                        structure.open(tag, "", false);
                        structure.close();
                    }
                    return FilterResult.SKIP_ENTIRELY;
                }
                if (preformatted < 0 && (PREFORMATTED.contains(tag) || has(style, KEEPS_LINES))) {
                    preformatted = depth;
                }
                boolean block = element.isBlock() || ALSO_BLOCKS.contains(tag) || has(style, BLOCK);
                blocks.set(depth, block);
                if (block) {
                    endBlock();
                } else {
                    text.begin(element);
                    text.add(tag.equals("q") ? "\u201C" : "");
                }
                structure.open(tag, names(element), block);
                if (outline != null) {
                    outline.open(element, block, text.line().length());
                }
                if (element.attributesSize() > 0) {
                    addTargets(element);
                }
            }
            return FilterResult.CONTINUE;
        }

        @Override
        public FilterResult tail(Node node, int depth) {
            if (node instanceof Element element) {
                if (blocks.get(depth)) {
                    endBlock();
                } else {
                    text.add(element.nameIs("q") ? "\u201D" : "");
                    text.end(element);
                }
                structure.close();
                if (outline != null) {
                    outline.close(element, blocks.get(depth), text.line().length());
                }
                preformatted = preformatted == depth ? -1 : preformatted;
                if (blocks.get(depth) && text.length() >= rest.offset()) {
                    insertRest(element.nameIs("p") ? names(element) : "");
                }
            }
            return FilterResult.CONTINUE;
        }

        /** Reports where a link leads and which names links can lead to, by which the markup model recognizes notes. */
        private void addTargets(Element element) {
            Attributes attributes = element.attributes();
            structure.anchor(attributes.get("id"));
            if (element.nameIs("a")) {
                structure.anchor(attributes.get("name"));
                structure.link(attributes.get("href"));
            }
        }

        private void insertRest(String names) {
            rest.text().lines().forEach(paragraph -> {
                structure.open("p", names, true);
                addRun(paragraph);
                endBlock();
                breakLine();
                structure.close();
            });
            rest = PageData.Rest.NONE;
        }

        /** The classes of the body describe the whole page, so they say nothing about a block. */
        private static String names(Element element) {
            if (element.attributesSize() == 0 || element.nameIs("body") || element.nameIs("html")) {
                return "";
            }
            Attributes attributes = element.attributes();
            String names = attributes.get("class");
            for (int i = 0; i < OTHER_NAMES.size() && attributes.size() > (names.isEmpty() ? 0 : 1); i++) {
                String value = attributes.get(OTHER_NAMES.get(i));
                names = value.isEmpty() ? names : names + '\t' + value;
            }
            return names;
        }

        private void add(String words, boolean keepLines) {
            if (preformatted < 0 && !keepLines) {
                addRun(words);
                return;
            }
            String[] lines = words.split("\\r\\n?|\\n", -1);
            for (int i = 0; i < lines.length; i++) {
                addRun(lines[i]);
                if (i < lines.length - 1) {
                    endLine(false);
                    breakLine();
                }
            }
        }

        private void addRun(String words) {
            int length = TextLines.trimmedLength(words);
            text.add(length == 0 && !words.isEmpty() ? " " : words);
            structure.text(length);
            visibility.saw(words);
            if (outline != null) {
                outline.text(words);
            }
        }

        private void endBlock() {
            endLine(true);
        }

        private void endLine(boolean endsBlock) {
            String source =
                    outline == null || text.line().isEmpty() ? "" : text.line().toString();
            if (endsBlock) {
                text.endBlock();
            } else {
                text.endLine();
            }
            structure.endLine(text.length());
            if (outline != null) {
                outline.endLine(source, text.length());
            }
        }

        private void breakLine() {
            if (outline != null) {
                outline.lineBreak(true);
            }
        }

        private static boolean has(String style, Pattern declaration) {
            return !style.isEmpty() && declaration.matcher(style).find();
        }
    }
}

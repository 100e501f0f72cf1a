package org.parasift.io.internal.markup;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.select.NodeFilter;

/**
 * Decides which elements a reader sees. Scripts are not run, so a hidden element counts as visible if it evidently holds
 * the story: it has more prose than the visible page, is marked as the main content, or continues a visible paragraph.
 */
final class Visibility {
    private static final Set<String> NEVER_SHOWN = TextLines.names(
            "script style noframes head title select datalist svg math canvas iframe object audio video rp");
    private static final Pattern HIDES =
            Pattern.compile("(?i)(?<![\\w-])(display\\s*:\\s*none|visibility\\s*:\\s*hidden)");
    private static final Pattern STREAMED = Pattern.compile("S:\\w+");

    /** The length from which a run of text counts as prose. */
    private static final int RUN = 40;

    private static final int LEAST_PROSE = 100;
    /** Notices that ask to enable scripts are shorter than this. */
    private static final int LEAST_NOSCRIPT_PROSE = 400;

    private final List<Element> hidden = new ArrayList<>();
    private final Set<Element> revealed = Collections.newSetFromMap(new IdentityHashMap<>());
    private long visibleProse;

    /** Returns whether to skip an element with this style attribute. */
    boolean skips(Element element, String style) {
        if (isNeverShown(element)) {
            return true;
        }
        if (!isHidden(element, style) || revealed.contains(element)) {
            return false;
        }
        hidden.add(element);
        return true;
    }

    /** Records a run of visible text. */
    void saw(int length) {
        visibleProse += length >= RUN ? length : 0;
    }

    /** Reveals the skipped elements that hold the story, and returns whether there are any. */
    boolean reveal() {
        for (Element element : hidden) {
            Prose prose = new Prose();
            element.filter(prose);
            boolean story = element.nameIs("noscript")
                    ? prose.total >= Math.max(LEAST_NOSCRIPT_PROSE, 2 * visibleProse)
                    : prose.total >= LEAST_PROSE
                            && (prose.total > visibleProse
                                    || (prose.main && 4 * prose.total > visibleProse)
                                    || (prose.paragraphs > 1 && followsParagraph(element)));
            if (story) {
                revealed.add(element);
                prose.nested.stream()
                        .filter(inner -> 2 * inner.prose > prose.total)
                        .forEach(inner -> revealed.add(inner.element));
            }
        }
        return !revealed.isEmpty();
    }

    /** Allows for a "read more" button between the paragraph and the hidden rest. */
    private static boolean followsParagraph(Element element) {
        Element before = element.previousElementSibling();
        for (int step = 0; step < 2 && before != null; step++, before = before.previousElementSibling()) {
            if (before.nameIs("p") && before.ownText().length() >= 2 * RUN && !isHidden(before, before.attr("style"))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isNeverShown(Element element) {
        String name = element.normalName();
        return NEVER_SHOWN.contains(name)
                || (name.equals("template") && !element.hasAttr("shadowrootmode"))
                || (name.equals("dialog") && !element.hasAttr("open"))
                || (element.attributesSize() > 0 && element.attributes().hasKey("popover"));
    }

    private static boolean isHidden(Element element, String style) {
        if (element.attributesSize() == 0
                || element.nameIs("body")
                || element.nameIs("html")
                || element.nameIs("noscript")) {
            return element.nameIs("noscript");
        }
        // Browsers reveal collapsed sections on search, and React moves streamed content into place.
        return (element.attributes().hasKey("hidden")
                        && !element.attr("hidden").equalsIgnoreCase("until-found")
                        && !STREAMED.matcher(element.id()).matches())
                || (!style.isEmpty() && HIDES.matcher(style).find());
    }

    private record Inner(Element element, long prose) {}

    /** Measures the prose in a hidden element and in the hidden elements inside it. */
    private static final class Prose implements NodeFilter {
        final List<Inner> nested = new ArrayList<>();
        private final Deque<Inner> open = new ArrayDeque<>();
        long total;
        int paragraphs;
        boolean main;
        private long beforeParagraph;

        @Override
        public FilterResult head(Node node, int depth) {
            if (node instanceof TextNode text) {
                int length = TextLines.trimmedLength(text.getWholeText());
                total += length >= RUN ? length : 0;
            } else if (node instanceof Element element) {
                if (isNeverShown(element) || element.nameIs("a")) {
                    return FilterResult.SKIP_ENTIRELY;
                }
                main |= element.nameIs("h1")
                        || element.nameIs("main")
                        || (depth == 0 && element.nameIs("article"))
                        || element.attr("itemprop").equals("articleBody");
                beforeParagraph = element.nameIs("p") ? total : beforeParagraph;
                if (isHidden(element, element.attr("style"))) {
                    open.push(new Inner(element, total));
                }
            }
            return FilterResult.CONTINUE;
        }

        @Override
        public FilterResult tail(Node node, int depth) {
            paragraphs += node.nameIs("p") && total - beforeParagraph >= 2 * RUN ? 1 : 0;
            if (!open.isEmpty() && open.getFirst().element.equals(node)) {
                Inner inner = open.pop();
                nested.add(new Inner(inner.element, total - inner.prose));
            }
            return FilterResult.CONTINUE;
        }
    }
}

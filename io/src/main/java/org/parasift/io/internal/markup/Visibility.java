package org.parasift.io.internal.markup;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.select.NodeFilter;

/**
 * Decides which elements a reader sees. Scripts are not run, so a hidden element counts as visible if it evidently holds
 * the story: it has more prose than the visible page, is marked as the main content, or is next to a visible paragraph.
 * Struck-out text is left out, unless it is most of the page or its end tag is missing. {@link ScreenReaderNotes} count as
 * hidden.
 */
final class Visibility {
    private static final Set<String> NEVER_SHOWN = TextLines.names(
            "script style noframes head title select datalist svg math canvas iframe object audio video rp rt rtc");
    private static final Pattern HIDES =
            Pattern.compile("(?i)(?<![\\w-])(display\\s*:\\s*none|visibility\\s*:\\s*hidden)");
    private static final Set<String> STRUCK = TextLines.names("del s strike");
    private static final Pattern STRIKES =
            Pattern.compile("(?i)text-decoration(-line)?\\s*:[\\w\\s#]{0,40}line-through");
    private static final Pattern STREAMED = Pattern.compile("S:\\w+");

    /** The length from which a run of text counts as prose. */
    private static final int RUN = 40;

    private static final int MIN_PROSE = 100;
    /** Corrections, and notices that ask to enable scripts, are shorter than this. */
    private static final int MIN_STORY = 400;

    private final List<Element> hidden = new ArrayList<>();
    private final Set<Element> revealed = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<Element> struck = new ArrayList<>();
    private final Map<String, Boolean> closed = new HashMap<>();
    private final String html;
    private long visibleProse;

    Visibility(String html) {
        this.html = html;
    }

    /** Returns whether to skip an element with this style attribute. */
    boolean skips(Element element, String style) {
        if (isNeverShown(element)) {
            return true;
        }
        boolean hides = isHidden(element, style) || ScreenReaderNotes.interruptsLine(element, style);
        if (!(hides || isStruck(element, style)) || revealed.contains(element)) {
            return false;
        }
        (hides ? hidden : struck).add(element);
        return true;
    }

    private boolean isStruck(Element element, String style) {
        return STRUCK.contains(element.normalName())
                ? closed.computeIfAbsent(element.normalName(), tag -> count("<" + tag) <= count("</" + tag))
                : !style.isEmpty() && STRIKES.matcher(style).find();
    }

    private long count(String tag) {
        return Pattern.compile("(?i)" + tag + "[\\s/>]").matcher(html).results().count();
    }

    /** Records a run of visible text. */
    void saw(String words) {
        visibleProse += prose(words);
    }

    /** Returns the length of a run if it is long enough for prose. An East Asian character counts three times. */
    static int prose(String words) {
        int length = TextLines.trimmedLength(words);
        if (3 * length >= RUN && words.charAt(words.length() / 2) >= '\u2E80') {
            length *= 3;
        }
        return length >= RUN ? length : 0;
    }

    /** Reveals the skipped elements that hold the story, and returns whether there are any. */
    boolean reveal() {
        IdentityHashMap<Node, List<Prose>> siblings = new IdentityHashMap<>();
        for (Element element : hidden) {
            Prose prose = new Prose(element);
            element.filter(prose);
            if (element.nameIs("noscript")) {
                revealIf(prose.total >= Math.max(MIN_STORY, 2 * visibleProse), prose);
            } else {
                revealIf(prose.total >= MIN_PROSE && prose.total * (prose.main ? 4 : 1) > visibleProse, prose);
                if (prose.paragraphs) {
                    siblings.computeIfAbsent(element.parentNode(), parent -> new ArrayList<>())
                            .add(prose);
                }
            }
        }
        // Paywalls and "read more" buttons hide the paragraphs of a story one by one, or all but the first few.
        siblings.forEach((parent, group) -> {
            long total = group.stream().mapToLong(prose -> prose.total).sum();
            boolean story = total >= MIN_PROSE && (total > visibleProse || showsParagraph(parent, 2));
            group.forEach(prose -> revealIf(story, prose));
        });
        if (struck.stream().mapToLong(element -> prose(element.text())).sum() > Math.max(MIN_STORY, visibleProse)) {
            revealed.addAll(struck);
        }
        return !revealed.isEmpty();
    }

    private void revealIf(boolean story, Prose prose) {
        if (story) {
            revealed.add(prose.root);
            long inner = prose.nested.stream().mapToLong(Inner::prose).sum();
            prose.nested.stream()
                    .filter(nested -> 2 * inner > prose.total && nested.prose > 0)
                    .forEach(nested -> revealed.add(nested.element));
        }
    }

    /** Returns whether a visible paragraph of prose is at most so many levels below a node. */
    private static boolean showsParagraph(Node parent, int levels) {
        for (Node child : parent.childNodes()) {
            if (child instanceof Element element
                    && !isNeverShown(element)
                    && !isHidden(element, element.attr("style"))) {
                if (element.nameIs("p")
                        ? prose(element.ownText()) >= 2 * RUN
                        : levels > 1 && showsParagraph(element, levels - 1)) {
                    return true;
                }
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
        final Element root;
        long total;
        boolean paragraphs;
        boolean main;

        Prose(Element root) {
            this.root = root;
        }

        @Override
        public FilterResult head(Node node, int depth) {
            if (node instanceof TextNode text) {
                total += prose(text.getWholeText());
            } else if (node instanceof Element element) {
                if (isNeverShown(element) || element.nameIs("a")) {
                    return FilterResult.SKIP_ENTIRELY;
                }
                main |= element.nameIs("h1")
                        || element.nameIs("main")
                        || (depth == 0 && element.nameIs("article"))
                        || element.attr("itemprop").equals("articleBody");
                paragraphs |= element.nameIs("p");
                if (depth > 0 && !element.nameIs("noscript") && isHidden(element, element.attr("style"))) {
                    open.push(new Inner(element, total));
                }
            }
            return FilterResult.CONTINUE;
        }

        @Override
        public FilterResult tail(Node node, int depth) {
            if (!open.isEmpty() && open.getFirst().element.equals(node)) {
                Inner inner = open.pop();
                nested.add(new Inner(inner.element, total - inner.prose));
            }
            return FilterResult.CONTINUE;
        }
    }
}

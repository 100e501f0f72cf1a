package org.parasift.classify.internal.parts.markup;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Locates each block in the element tree. Every pass is linear in the number of elements, whatever their depth. */
final class BlockLayout {
    /** Tags that count as one feature are separated by spaces; the first names the feature. */
    private static final List<String> TAGS = List.of(
            "p",
            "li dd dt",
            "h1",
            "h2",
            "h3",
            "h4 h5 h6 summary",
            "td th caption",
            "pre code",
            "blockquote",
            "figcaption",
            "time",
            "figure",
            "table",
            "article",
            "main",
            "section",
            "aside",
            "nav",
            "header",
            "footer",
            "form");

    /** Parts of class names, ids and roles. */
    private static final Keywords HINTS = new Keywords("""
            comment: comment disqus _reply _replies _respond kommentar discussion
            related: relat recommend _more_ readmore popular trending recirc outbrain taboola _latest _next_ _prev
            teaser: teaser card excerpt _feed_ _tile _thumb
            caption: caption cutline bildunter _legend
            credit: credit copyright _source attribution
            image: image photo media galler slide carousel _img picture
            video: video player audio podcast
            author: author byline _bio contributor profile autor
            date: _date _time publish _meta dateline
            share: share sharing social follow
            subscribe: newsletter subscri signup sign_up paywall regist login donat
            promo: promo _cta banner sponsor advert _ad_ _ads_ callout affiliate
            menu: _nav menu breadcrumb pagina toolbar
            footer: footer contentinfo bottom
            header: header masthead _hero
            sidebar: sidebar widget _rail aside complementary
            dialog: cookie consent modal popup dialog overlay gdpr tooltip
            body: articlebody article_body articlecontent article_content articletext article_text postbody post_body
              postcontent post_content post_text entry_content entry_body storybody story_body story_content story_text
              storytext body_text bodytext body_copy body_content content_body richtext rich_text wysiwyg _prose
            article: article story _post entry
            content: content _body _main
            text: text paragraph
            title: title headline heading _hed_
            standfirst: standfirst _lead_ _lede _intro summary _dek _deck_ subtitle sub_title subhead sub_head subline
              _chapo _ingress perex vorspann strapline _teaser_text
            embed: tweet twitter embed instagram quote
            tags: _tag_ _tags topic categor keyword
            hidden: hidden _sr_only print screen_reader
            contents: _toc_ table_of_contents tableofcontents _jump
            note: disclaim disclos _note footnote legal correction reference
            list: _list _item _grid
            box: infobox factbox _box _faq accordion highlight takeaway key_points
            """);

    /** Names of the marks that an element can have, in bit order. */
    static final List<String> MARKS = Stream.concat(
                    TAGS.stream().map(tags -> "tag:" + tags.split(" ", -1)[0]),
                    HINTS.names().stream().map(hint -> "class:" + hint))
            .toList();

    private static final Map<String, Long> TAG_BITS = new HashMap<>();

    static {
        for (int bit = 0; bit < TAGS.size(); bit++) {
            for (String tag : TAGS.get(bit).split(" ", -1)) {
                TAG_BITS.put(tag, 1L << bit);
            }
        }
    }

    private static final int NAME_CHARS = 300;

    /** Pages from a content management system have more distinct class names than this. */
    private static final int FEW_NAMES = 8;

    /** Marks that do not tell story from boilerplate. */
    private static final long NEUTRAL = Stream.of(
                    "tag:p",
                    "tag:pre",
                    "tag:article",
                    "tag:main",
                    "tag:section",
                    "class:body",
                    "class:article",
                    "class:content",
                    "class:text")
            .mapToLong(name -> 1L << mark(name))
            .sum();

    private final boolean fewNames;

    // One entry per element.
    final int[] parent;
    final int[] depth;
    final long[] marks;
    /** The first block in each element. */
    final int[] from;
    /** The block after the last one in each element. */
    final int[] to;
    /** The nearest ancestor with more blocks, which skips mere wrappers. */
    final int[] wider;

    // One entry per block.
    final int[] element;
    /** The innermost element that has other blocks too. */
    final int[] container;
    /** The first block with the same path of tags. */
    final int[] samePath;
    /** The first block with the same path of tags and the same classes. */
    final int[] sameStyle;
    /** The first block with the same class path: the tags and classes of all elements around it. */
    final int[] sameClassPath;

    /** For each element and mark, the nearest element with that mark; 0 if there is none. Rows are shared. */
    private final int[][] nearest;

    BlockLayout(PageTree page) {
        int count = page.elements().size();
        int n = page.blocks().size();
        parent = new int[count];
        depth = new int[count];
        marks = new long[count];
        nearest = new int[count][];
        nearest[0] = new int[MARKS.size()];
        int[] path = new int[count];
        int[] style = new int[count];
        int[] classPath = new int[count];
        Map<String, long[]> known = new HashMap<>();
        for (int e = 1; e < count; e++) {
            PageTree.Element own = page.elements().get(e);
            int up = own.parent();
            long[] names = known.computeIfAbsent(own.names(), BlockLayout::hintsAndHash);
            parent[e] = up;
            depth[e] = depth[up] + 1;
            marks[e] = TAG_BITS.getOrDefault(own.tag(), 0L) | names[0] << TAGS.size();
            path[e] = own.block() ? 1_000_003 * path[up] + own.tag().hashCode() : path[up];
            style[e] = own.block() ? 31 * path[e] + (int) names[1] : style[up];
            classPath[e] = own.block() ? 1_000_003 * classPath[up] + style[e] : classPath[up];
            nearest[e] = marks[e] == 0 ? nearest[up] : nearest[up].clone();
            for (long left = marks[e]; left != 0; left &= left - 1) {
                nearest[e][Long.numberOfTrailingZeros(left)] = e;
            }
        }
        fewNames = known.size() <= FEW_NAMES;
        element = page.blocks().stream().mapToInt(PageTree.Block::element).toArray();
        from = new int[count];
        to = new int[count];
        wider = new int[count];
        findRanges();
        container = new int[n];
        Arrays.setAll(container, i -> blocks(element[i]) > 1 ? element[i] : wider[element[i]]);
        samePath = Counts.groups(Arrays.stream(element).map(e -> path[e]).toArray());
        sameStyle = Counts.groups(Arrays.stream(element).map(e -> style[e]).toArray());
        sameClassPath =
                Counts.groups(Arrays.stream(element).map(e -> classPath[e]).toArray());
    }

    /** The hash covers the letters of the classes, which precede the first tab. */
    private static long[] hintsAndHash(String names) {
        int hash = 0;
        for (int i = 0; i < names.length() && names.charAt(i) != '\t'; i++) {
            hash = names.charAt(i) >= 'A' ? 31 * hash + names.charAt(i) : hash;
        }
        return new long[] {HINTS.find(names, NAME_CHARS), hash};
    }

    private void findRanges() {
        Arrays.fill(from, element.length);
        for (int i = 0; i < element.length; i++) {
            from[element[i]] = Math.min(from[element[i]], i);
            to[element[i]] = i + 1;
        }
        for (int e = parent.length - 1; e > 0; e--) {
            from[parent[e]] = Math.min(from[parent[e]], from[e]);
            to[parent[e]] = Math.max(to[parent[e]], to[e]);
        }
        for (int e = 1; e < parent.length; e++) {
            from[e] = Math.min(from[e], to[e]);
            wider[e] = blocks(parent[e]) > blocks(e) ? parent[e] : wider[parent[e]];
        }
    }

    /** Returns the bit number of a mark. */
    static int mark(String name) {
        int mark = MARKS.indexOf(name);
        if (mark < 0) {
            throw new IllegalArgumentException("no mark " + name);
        }
        return mark;
    }

    int blocks(int e) {
        return to[e] - from[e];
    }

    /** Returns the innermost element around a block that has a mark, or 0. */
    int nearest(int block, int mark) {
        return nearest[element[block]][mark];
    }

    boolean has(int block, int mark) {
        return nearest(block, mark) != 0;
    }

    /** Returns whether a mark is on an element that contains little more than the block. */
    boolean isOwn(int block, int mark) {
        int e = nearest(block, mark);
        return e != 0 && blocks(e) <= 3;
    }

    /** Returns whether the page has almost no class names and the block has only neutral marks. */
    boolean isPlain(int block) {
        return fewNames
                && IntStream.range(0, MARKS.size()).noneMatch(mark -> (NEUTRAL >> mark & 1) == 0 && has(block, mark));
    }

    /** Returns for each element its innermost ancestor, or itself, that contains the target element. */
    int[] commonAncestors(int target) {
        int[] common = new int[parent.length];
        for (int e = target; e > 0; e = parent[e]) {
            common[e] = e;
        }
        for (int e = 1; e < parent.length; e++) {
            common[e] = common[e] == e ? e : common[parent[e]];
        }
        return common;
    }

    /** Returns the element that most directly contains the largest amount of a value. */
    int densest(Sums value) {
        double[] score = new double[parent.length];
        for (int i = 0; i < container.length; i++) {
            score[container[i]] += value.at(i);
            score[wider[container[i]]] += 0.6 * value.at(i);
            score[wider[wider[container[i]]]] += 0.2 * value.at(i);
        }
        int best = 0;
        for (int e = 1; e < score.length; e++) {
            best = score[e] > score[best] ? e : best;
        }
        return best;
    }
}

package org.parasift.classify.internal.parts.markup;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;

/**
 * The feature columns of one page. The first stage sees each block's text, markup and position. The second stage also
 * sees the first-stage probabilities of its neighbours and containers.
 *
 * <p>Rows are computed on demand, so that memory stays small on very long pages. Immutable once constructed.
 */
public final class BlockFeatures {
    /** The size from which a block can be prose. */
    static final int PROSE = 80;

    private static final int FAR = 40;
    private static final int LONGEST_HEADLINE = 300;
    private static final int TITLE = BlockLayout.mark("class:title");
    private static final int ARTICLE = BlockLayout.mark("tag:article");
    private static final int FIRST_CONTAINER_MARK = BlockLayout.mark("tag:figure");
    private static final int[] HEADINGS = {
        BlockLayout.mark("tag:h1"), BlockLayout.mark("tag:h2"), BlockLayout.mark("tag:h3"), BlockLayout.mark("tag:h4")
    };

    final List<PageTree.Block> blocks;
    final BlockText text;
    final BlockLayout layout;
    final float[] title;
    final float[] description;
    final float[] repeated;
    /** The size of each block that is prose outside links. */
    final Sums prose;
    /** The block that is most likely the headline, or -1. */
    final int headline;

    /** Whether the model also has {@code BlockRoles}. */
    final boolean withRoles;

    /** The overlap of each block with the story. */
    final float[] cohesion;

    private final int n;
    private final Sums size;
    /** The nearest heading at or before each block, or -1. */
    private final int[] heading;
    /** The next heading after each block, or the number of blocks. */
    private final int[] nextHeading;

    private final Columns first = new Columns();

    /** Named functions from a block to a number. */
    public static final class Columns {
        private record Column(String prefix, String suffix, IntToDoubleFunction value) {}

        private final List<Column> columns = new ArrayList<>();

        private Columns() {}

        void add(String name, IntToDoubleFunction value) {
            add(name, "", value);
        }

        /** The name has two parts so that scoring a page concatenates no strings. */
        void add(String prefix, String suffix, IntToDoubleFunction value) {
            columns.add(new Column(prefix, suffix, value));
        }

        public List<String> names() {
            return columns.stream().map(column -> column.prefix + column.suffix).toList();
        }

        public int size() {
            return columns.size();
        }

        /** Writes one row per block, starting at column {@code offset}. */
        public void fill(int[] blocks, float[][] rows, int offset) {
            for (int c = 0; c < size(); c++) {
                IntToDoubleFunction value = columns.get(c).value;
                for (int r = 0; r < blocks.length; r++) {
                    rows[r][offset + c] = (float) value.applyAsDouble(blocks[r]);
                }
            }
        }
    }

    /** Computes the columns; {@code withRoles} says that {@code BlockRoles} will add its own. */
    public BlockFeatures(PageTree page, boolean withRoles) {
        this.withRoles = withRoles;
        blocks = page.blocks();
        n = blocks.size();
        text = new BlockText(blocks);
        layout = new BlockLayout(page);
        size = new Sums(n, i -> text.size[i]);
        prose = new Sums(n, i -> text.size[i] > PROSE ? text.size[i] * (1 - link(i)) : 0);
        title = text.matches(String.join(" | ", page.titles()));
        description = text.matches(page.description());
        repeated = text.repeated();
        heading = new int[n];
        nextHeading = new int[n];
        for (int i = 0; i < n; i++) {
            heading[i] = headingLevel(i) > 0 ? i : i == 0 ? -1 : heading[i - 1];
        }
        for (int i = n - 1; i >= 0; i--) {
            nextHeading[i] = i == n - 1 || heading[i + 1] == i + 1 ? i + 1 : nextHeading[i + 1];
        }
        headline = findHeadline(page.titles());
        cohesion = addText(page);
        addMarkup();
        addPosition();
    }

    /** Returns the first-stage columns. */
    public Columns first() {
        return first;
    }

    /** Returns the number of blocks. */
    public int count() {
        return n;
    }

    /** Returns the length of a block, weighted so that it is comparable between scripts. */
    public float size(int block) {
        return text.size[block];
    }

    /** Returns whether a block has at least this size, is mostly outside links and is not the headline. */
    public boolean isRunningText(int block, int leastSize) {
        return text.size[block] >= leastSize && link(block) < 0.5 && block != headline;
    }

    /** Returns whether a block is an ordinary paragraph of a page that has almost no class names or ids. */
    public boolean isUnmarked(int block) {
        return layout.isPlain(block) && link(block) < 0.5;
    }

    float link(int block) {
        return blocks.get(block).link();
    }

    int headingLevel(int block) {
        for (int level = 0; level < HEADINGS.length; level++) {
            if (layout.has(block, HEADINGS[level])) {
                return level + 1;
            }
        }
        return 0;
    }

    /** Returns the block that best combines the declared title, a heading tag and prose after it; -1 if none does. */
    private int findHeadline(List<String> titles) {
        int length = titles.stream()
                .mapToInt(String::length)
                .filter(chars -> chars > 0)
                .min()
                .orElse(1);
        int best = -1;
        double most = 0.6;
        for (int i = 0; i < n; i++) {
            double covered = Math.min(1, 1.5 * blocks.get(i).text().length() / length);
            double score = Math.max(0, title[i]) * covered
                    + (layout.has(i, HEADINGS[0]) ? 0.6 : headingLevel(i) > 0 ? 0.2 : 0)
                    + (layout.isOwn(i, TITLE) ? 0.1 : 0)
                    + Math.min(0.2, prose.fraction(i + 1, i + 30))
                    - 0.3 * link(i)
                    - (size(i) < 15 ? 0.15 : 0);
            if (score > most && size(i) < LONGEST_HEADLINE) {
                most = score;
                best = i;
            }
        }
        return best;
    }

    /** Adds the columns about words and characters, and returns the cohesion of each block. */
    private float[] addText(PageTree page) {
        boolean[] core = new boolean[n];
        int main = layout.densest(prose);
        for (int i = layout.from[main]; i < layout.to[main]; i++) {
            core[i] = prose.at(i) > 0;
        }
        float[] cohesion = text.cohesion(core);
        float[] body = text.matches(page.body());
        int[] copies = sizes(text.original);
        Sums sentences = new Sums(n, i -> text.sentence[i] ? 1 : 0);
        double typical = new Sums(n, i -> text.size[i] * text.size[i]).total() / (size.total() + 1);
        around("block:length", i -> text.size[i]);
        around("block:sentence", sentences::at);
        first.add("block:relative-length", i -> text.size[i] / (typical + 1));
        first.add("block:word-length", i -> text.size[i] / (text.words(i) + 1));
        for (int sign = 0; sign < text.signs.length; sign++) {
            float[] values = text.signs[sign];
            first.add("block:", BlockText.SIGNS.get(sign), i -> values[i]);
        }
        first.add(
                "block:first-character",
                i -> BlockText.kind(blocks.get(i).text().charAt(0)));
        first.add("block:last-character", i -> ending(blocks.get(i).text()));
        for (int cue = 0; cue < BlockText.CUES.names().size(); cue++) {
            int bit = cue;
            first.add("phrase:", BlockText.CUES.names().get(cue), i -> text.cues[i] >> bit & 1);
        }
        for (String name : List.of("more", "subscribe", "comment", "author")) {
            long cue = BlockText.cue(name);
            int[] since = new int[n];
            for (int i = 0; i < n; i++) {
                since[i] = i == 0
                        ? FAR
                        : text.size[i - 1] < 50 && text.has(i - 1, cue) ? 1 : Math.min(FAR, since[i - 1] + 1);
            }
            first.add("near:since-", name, i -> since[i]);
        }
        for (String name : List.of("subscribe", "legal", "you", "said")) {
            long cue = BlockText.cue(name);
            Sums having = new Sums(n, i -> text.has(i, cue) ? text.size[i] : 0);
            first.add("near:container-", name, i -> mean(having, layout.container[i]));
        }
        first.add("copy:count", i -> copies[text.original[i]]);
        first.add("copy:distance", i -> i - text.original[i]);
        first.add("copy:phrases", i -> repeated[i]);
        first.add("match:title", i -> title[i]);
        first.add("match:description", i -> description[i]);
        first.add("match:declared-body", i -> body[i]);
        first.add("match:story", i -> cohesion[i]);
        Sums cohesive = new Sums(n, i -> cohesion[i] * text.size[i]);
        first.add("match:story-nearby", i -> mean(cohesive, i - 2, i + 3));
        first.add("match:story-container", i -> mean(cohesive, layout.container[i]));
        first.add("near:sentences-before", i -> sentences.of(i - 5, i));
        first.add("near:sentences-after", i -> sentences.of(i + 1, i + 6));
        return cohesion;
    }

    private static int ending(String line) {
        char last = line.charAt(line.length() - 1);
        if (last == ':' || last == '：') {
            return 4;
        }
        return last == '…' || line.endsWith("...") || line.endsWith("…]") ? 5 : BlockText.kind(last);
    }

    private void addMarkup() {
        around("link:text", this::link);
        first.add("link:count", i -> blocks.get(i).links());
        first.add("link:edges", i -> blocks.get(i).edges());
        first.add("tag:bold", i -> blocks.get(i).bold());
        first.add("tag:italic", i -> blocks.get(i).italic());
        first.add("tag:control", i -> blocks.get(i).control());
        first.add("near:images-before", i -> blocks.get(i).images());
        first.add("near:images-after", i -> i + 1 < n ? blocks.get(i + 1).images() : 0);
        Sums inputs = new Sums(n, i -> blocks.get(i).inputs());
        first.add("near:inputs", i -> inputs.of(i - 1, i + 4));
        for (int m = 0; m < BlockLayout.MARKS.size(); m++) {
            int mark = m;
            first.add(BlockLayout.MARKS.get(m), i -> {
                int e = layout.nearest(i, mark);
                if (e == 0) {
                    return 0;
                }
                // A mark on a container says less the more of the page's prose that container has.
                return mark < FIRST_CONTAINER_MARK
                        ? 1.0 / (1 + layout.depth[layout.element[i]] - layout.depth[e])
                        : 1.1 - prose.fraction(layout.from[e], layout.to[e]);
            });
        }
    }

    private void addPosition() {
        first.add("place:fraction", i -> i / (double) n);
        first.add("place:page-prose", i -> prose.total());
        first.add("place:depth-change-before", i -> depth(i) - depth(Math.max(0, i - 1)));
        first.add("place:depth-change-after", i -> depth(i) - depth(Math.min(n - 1, i + 1)));
        int top = Math.max(0, headline);
        int[] common = layout.commonAncestors(n == 0 ? 0 : layout.element[top]);
        first.add("place:from-headline", i -> i - top);
        first.add("place:prose-from-headline", i -> prose.of(top, i));
        first.add("place:prose-with-headline", i -> fraction(prose, common[layout.element[i]]));
        // Some pages append further complete articles.
        Sums headlines = new Sums(n, i -> layout.sameStyle[i] == layout.sameStyle[top] && i > top ? 1 : 0);
        first.add("place:further-headlines", i -> headlines.of(0, i + 1));
        first.add("place:article-of-headline", i -> {
            int article = layout.nearest(i, ARTICLE);
            return article == 0 ? 0 : layout.from[article] <= top && top < layout.to[article] ? 1 : -1;
        });
        first.add("place:from-heading", i -> i - heading[i]);
        first.add("place:to-container-end", i -> layout.to[layout.container[i]] - i);
        Sums links = new Sums(n, i -> link(i) * text.size[i]);
        Sums images = new Sums(n, i -> Math.min(1, blocks.get(i).images()));
        first.add("link:section", i -> mean(links, heading[i] + 1, nextHeading[i]));
        first.add("link:heading", i -> heading[i] < 0 ? -1 : link(heading[i]));
        for (int level = 0; level < 3; level++) {
            int[] box = containers(level);
            first.add("link:container", LEVELS[level], i -> mean(links, box[i]));
            first.add("container:blocks", LEVELS[level], i -> layout.blocks(box[i]));
            first.add(
                    "container:images",
                    LEVELS[level],
                    i -> images.of(layout.from[box[i]], layout.to[box[i]]) / layout.blocks(box[i]));
        }
        int[] styled = sizes(layout.sameStyle);
        double[] styleLinks = totals(layout.sameStyle, links);
        double[] styleSizes = totals(layout.sameStyle, size);
        first.add("container:same-style", i -> styled[layout.sameStyle[i]]);
        first.add("link:same-style", i -> styleLinks[layout.sameStyle[i]] / styleSizes[layout.sameStyle[i]]);
        addPooled(first, "prose:", prose);
    }

    private static final String[] LEVELS = {"-1", "-2", "-3"};

    /** Returns the second-stage columns, given the first-stage probability that each block is story text. */
    public Columns second(double[] story) {
        Columns columns = new Columns();
        Sums mass = new Sums(n, i -> story[i] * text.size[i]);
        Sums count = new Sums(n, i -> story[i]);
        double best = Arrays.stream(story).max().orElse(0);
        columns.add("story:own", i -> story[i]);
        columns.add("story:relative", i -> story[i] / (best + 1e-6));
        columns.add("story:previous", i -> count.at(i - 1));
        columns.add("story:next", i -> count.at(i + 1));
        columns.add("story:second-previous", i -> count.at(i - 2));
        columns.add("story:second-next", i -> count.at(i + 2));
        columns.add("story:blocks-before", i -> count.of(i - 5, i));
        columns.add("story:blocks-after", i -> count.of(i + 1, i + 6));
        columns.add("story:heading", i -> count.at(heading[i]));
        columns.add("story:section", i -> mean(mass, heading[i] + 1, nextHeading[i]));
        columns.add("story:total", i -> mass.total());
        int top = Math.max(0, headline);
        Sums surplus = new Sums(n, i -> (story[i] - 0.5) * (text.size[i] + 20));
        int[] run = surplus.bestRange();
        columns.add("story:from-headline", i -> mass.of(top, i));
        columns.add("story:from-run", i -> i < run[0] ? i - run[0] : Math.max(0, i + 1 - run[1]));
        columns.add("story:to-run-end", i -> run[1] - i);
        double[] gap = new double[n];
        for (int i = top + 1; i < n; i++) {
            gap[i] = story[i - 1] > 0.7 ? 0 : gap[i - 1] + 1;
        }
        double[] widest = gap.clone();
        for (int i = top + 1; i < n; i++) {
            widest[i] = mass.of(top + 1, i) < 4 * PROSE ? 0 : Math.max(widest[i - 1], gap[i]);
        }
        columns.add("story:gap", i -> gap[i]);
        columns.add("story:widest-gap", i -> widest[i]);
        int[] common = layout.commonAncestors(n == 0 ? 0 : layout.element[top]);
        int start = top;
        while (start + 1 < n && mass.of(top + 1, start + 1) < 4 * PROSE) {
            start++;
        }
        int opening = n == 0 ? 0 : layout.element[start];
        int[] withOpening = layout.commonAncestors(opening);
        columns.add("story:with-headline", i -> fraction(mass, common[layout.element[i]]));
        columns.add(
                "story:levels-from-opening", i -> layout.depth[opening] - layout.depth[withOpening[layout.element[i]]]);
        addPooled(columns, "story:", mass);
        return columns;
    }

    /** Adds how much of a value is near each block, in its containers and in blocks that look the same. */
    private void addPooled(Columns columns, String name, Sums value) {
        columns.add(name, "before-3", i -> value.fraction(i - 3, i));
        columns.add(name, "after-3", i -> value.fraction(i + 1, i + 4));
        columns.add(name, "before-15", i -> value.fraction(i - 15, i));
        columns.add(name, "after-15", i -> value.fraction(i + 1, i + 16));
        columns.add(name, "before", i -> value.fraction(0, i));
        columns.add(name, "after", i -> value.fraction(i + 1, n));
        for (int level = 0; level < 3; level++) {
            int[] box = containers(level);
            columns.add(name, List.of("density-1", "density-2", "density-3").get(level), i -> mean(value, box[i]));
            columns.add(
                    name, List.of("fraction-1", "fraction-2", "fraction-3").get(level), i -> fraction(value, box[i]));
        }
        addGroup(columns, name, "path-density", "path-fraction", layout.samePath, value);
        addGroup(columns, name, "style-density", "style-fraction", layout.sameStyle, value);
        int main = layout.densest(value);
        int[] common = layout.commonAncestors(main);
        IntUnaryOperator shared = i -> common[layout.element[i]];
        columns.add(name, "main-fraction", i -> fraction(value, main));
        columns.add(name, "levels-above-main", i -> layout.depth[main] - layout.depth[shared.applyAsInt(i)]);
        columns.add(name, "levels-below-main", i -> depth(i) - layout.depth[shared.applyAsInt(i)]);
        columns.add(name, "density-with-main", i -> mean(value, shared.applyAsInt(i)));
        columns.add(
                name,
                "from-main",
                i -> i < layout.from[main] ? i - layout.from[main] : Math.max(0, i + 1 - layout.to[main]));
    }

    private void addGroup(Columns columns, String name, String density, String fraction, int[] group, Sums value) {
        double[] values = totals(group, value);
        double[] sizes = totals(group, size);
        columns.add(name, density, i -> values[group[i]] / sizes[group[i]]);
        columns.add(name, fraction, i -> values[group[i]] / (value.total() + 1));
    }

    private void around(String name, IntToDoubleFunction value) {
        first.add(name, value);
        shifted(name, 1, value);
    }

    /** Adds first-stage columns with the values of the blocks at a distance before and after each block. */
    void shifted(String name, int distance, IntToDoubleFunction value) {
        first.add(name, "-previous", i -> i >= distance ? value.applyAsDouble(i - distance) : -1);
        first.add(name, "-next", i -> i + distance < n ? value.applyAsDouble(i + distance) : -1);
    }

    private int[] containers(int level) {
        return level == 0
                ? layout.container
                : Arrays.stream(containers(level - 1)).map(e -> layout.wider[e]).toArray();
    }

    private int depth(int block) {
        return layout.depth[layout.element[block]];
    }

    private double fraction(Sums value, int element) {
        return value.fraction(layout.from[element], layout.to[element]);
    }

    private double mean(Sums value, int element) {
        return mean(value, layout.from[element], layout.to[element]);
    }

    private double mean(Sums value, int from, int to) {
        return value.of(from, to) / (size.of(from, to) + 1);
    }

    /** Counts the blocks of each group, given the first block of the group that each block is in. */
    static int[] sizes(int[] group) {
        int[] sizes = new int[group.length];
        for (int first : group) {
            sizes[first]++;
        }
        return sizes;
    }

    /** Sums a value over the blocks of each group. */
    static double[] totals(int[] group, Sums value) {
        double[] totals = new double[group.length];
        for (int i = 0; i < group.length; i++) {
            totals[group[i]] += value.at(i);
        }
        return totals;
    }
}

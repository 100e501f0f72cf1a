package org.parasift.classify.internal.parts.markup;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import org.parasift.classify.internal.parts.markup.BlockFeatures.Columns;
import org.parasift.classify.internal.text.Resources;

/**
 * The columns that format version 4 adds to {@link BlockFeatures}. They identify notes, quoted posts, round-ups and
 * meaningful repeats, and describe lines in enough detail for text that has no markup.
 */
public final class BlockRoles {
    /** Phrases of boilerplate in about 40 languages. Stored models depend on the exact list. */
    private static final Keywords CUES = new Keywords(Resources.text(BlockRoles.class, "cues.txt"));

    private static final int CUE_CHARS = 200;
    private static final int SHORT = 30;
    private static final int NEAR = 12;

    private final BlockFeatures page;
    private final List<PageTree.Block> blocks;
    private final int n;

    public BlockRoles(BlockFeatures page) {
        this.page = page;
        this.blocks = page.blocks;
        this.n = blocks.size();
    }

    /** Adds the first-stage columns to the page, if its model has them. */
    public void addFirst() {
        if (!page.withRoles) {
            return;
        }
        Columns columns = page.first();
        columns.add("role:note", i -> citing(i) >= 0 ? 1 : 0);
        columns.add("role:before-note", i -> i + 1 < n && citing(i + 1) >= 0 ? 1 : 0);
        columns.add("role:post", i -> blocks.get(i).post() ? 1 : 0);
        Sums posts = new Sums(n, i -> blocks.get(i).post() ? 1 : 0);
        columns.add("near:posts", i -> posts.of(i - 3, i + 4));
        columns.add("near:since-handle", since(i -> PlaceColumns.hasHandle(text(i))));
        columns.add("near:since-colon", since(i -> page.size(i) > SHORT / 2f && text(i).endsWith(":")));
        columns.add("near:since-own-section", since(i -> PlaceColumns.opensOwnSection(text(i))));
        columns.add("copy:new-place", i -> isInNewPlace(page, i) ? 1 : 0);

        int[] endings = new int[n];
        long[] cues = new long[n];
        for (int i = 0; i < n; i++) {
            endings[i] = PlaceColumns.ending(text(i));
            cues[i] = CUES.find(text(i), CUE_CHARS);
        }
        columns.add("block:ending", i -> endings[i]);
        page.shifted("block:ending", 1, i -> endings[i]);
        page.shifted("block:length-2", 2, page::size);
        page.shifted("match:story", 1, i -> page.cohesion[i]);
        page.shifted("block:digits", 1, i -> page.text.signs[0][i]);
        Sums brief = new Sums(n, i -> page.size(i) < SHORT ? 1 : 0);
        columns.add("near:short-before", i -> brief.of(i - 5, i));
        columns.add("near:short-after", i -> brief.of(i + 1, i + 6));
        columns.add("place:blocks-before", i -> Math.min(i, 3 * NEAR));
        columns.add("place:blocks-after", i -> Math.min(n - 1 - i, 3 * NEAR));
        columns.add("place:page-short", i -> brief.total() / n);
        Sums sentences = new Sums(n, i -> page.text.sentence[i] ? page.size(i) : 0);
        Sums all = new Sums(n, page::size);
        columns.add("place:page-sentences", i -> sentences.total() / all.total());
        for (int cue = 0; cue < CUES.names().size(); cue++) {
            int bit = cue;
            columns.add("phrase:any-", CUES.names().get(cue), i -> cues[i] >> bit & 1);
        }
        for (String name : List.of("more", "comment", "author", "legal")) {
            int bit = CUES.names().indexOf(name);
            columns.add("near:since-any-", name, since(i -> page.size(i) < 2 * SHORT && (cues[i] >> bit & 1) != 0));
        }
    }

    /** Returns all second-stage columns, given the first-stage probability that each block is story. */
    public Columns second(double[] story) {
        Columns columns = page.second(story);
        if (!page.withRoles) {
            return columns;
        }
        columns.add("story:citing", i -> citing(i) < 0 ? -1 : story[citing(i)]);
        double[] before = new double[n];
        double[] after = new double[n];
        for (int i = 1; i < n; i++) {
            before[i] = isProse(i - 1) ? story[i - 1] : before[i - 1];
            after[n - 1 - i] = isProse(n - i) ? story[n - i] : after[n - i];
        }
        columns.add("story:last-prose", i -> before[i]);
        columns.add("story:next-prose", i -> after[i]);
        return columns;
    }

    /** Returns whether a block repeats an earlier one under another question or heading. */
    static boolean isInNewPlace(BlockFeatures page, int block) {
        int original = page.text.original[block];
        return original > 0
                && original < block
                && PlaceColumns.isNewPlace(
                        page.blocks.get(original - 1).text(),
                        page.blocks.get(block - 1).text());
    }

    /** Returns the block of running text whose note mark links to a block, or -1. */
    private int citing(int block) {
        int citing = block - blocks.get(block).cited();
        return citing >= 0 && citing < block && page.isRunningText(citing, SHORT) ? citing : -1;
    }

    private boolean isProse(int block) {
        return page.isRunningText(block, BlockFeatures.PROSE);
    }

    private String text(int block) {
        return blocks.get(block).text();
    }

    /** Returns the distance from the last block that matches, which may be the block itself. */
    private IntToDoubleFunction since(IntPredicate matches) {
        int[] since = new int[n];
        for (int i = 0; i < n; i++) {
            since[i] = matches.test(i) ? 0 : i == 0 ? NEAR : Math.min(NEAR, since[i - 1] + 1);
        }
        return i -> since[i];
    }
}

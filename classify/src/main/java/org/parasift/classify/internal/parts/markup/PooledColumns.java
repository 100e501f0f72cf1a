package org.parasift.classify.internal.parts.markup;

import java.util.Arrays;
import java.util.function.IntToDoubleFunction;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.parts.markup.BlockFeatures.Columns;

/**
 * The second-stage columns that format version 5 adds for web pages. They pool scores over groups of blocks that tend to
 * be story or boilerplate together, and compare each block with the story as a whole.
 *
 * <p>A block's <i>branch</i> is the largest element around it that holds less than half of the story, such as a box of
 * teasers or an author's biography. Its <i>class path</i> is the sequence of tags and classes from the root to the block.
 */
public final class PooledColumns {
    /** A probability of 0.99, in log-odds. */
    private static final double CERTAIN = 4.6;

    /** Prose with a first-stage score below this, a spam probability of 0.18, counts as certainly story. */
    private static final double CERTAIN_STORY = -1.5;

    /** The size of the story text that counts as its opening. */
    private static final int OPENING = 6 * BlockFeatures.PROSE;

    private static final long SAID = BlockText.cue("said");

    private final BlockFeatures page;
    private final BlockLayout layout;
    private final Columns columns;
    private final int n;

    /** The first-stage log-odds of spam. */
    private final double[] scores;

    /** The first-stage probability of story. */
    private final double[] story;

    private final Sums size;

    /** The expected size of each block's story text. */
    private final Sums mass;

    /** The element that is each block's branch. */
    private final int[] branch;

    private PooledColumns(BlockFeatures page, double[] scores, Columns columns) {
        this.page = page;
        this.layout = page.layout;
        this.columns = columns;
        this.n = page.count();
        this.scores = scores;
        this.story = Arrays.stream(scores).map(score -> Logistic.of(-score)).toArray();
        this.size = new Sums(n, page::size);
        this.mass = new Sums(n, i -> story[i] * page.size(i));
        this.branch = findBranches();
    }

    /** Adds the columns to the second stage of a page. */
    static void addTo(Columns columns, BlockFeatures page, double[] firstScores, WordingScore wording) {
        PooledColumns pooled = new PooledColumns(page, firstScores, columns);
        pooled.addBranch();
        pooled.addClassPaths();
        pooled.addCertainProse();
        pooled.addOpening();
        pooled.addDifferences();
        pooled.addWording(wording);
    }

    private int[] findBranches() {
        int[] ofElement = new int[layout.parent.length];
        for (int e = 1; e < ofElement.length; e++) {
            int parent = layout.parent[e];
            boolean inBranch = parent != 0 && mass.fraction(layout.from[parent], layout.to[parent]) < 0.5;
            ofElement[e] = inBranch ? ofElement[parent] : e;
        }
        return Arrays.stream(layout.element).map(e -> ofElement[e]).toArray();
    }

    private void addBranch() {
        columns.add("branch:size", i -> size.of(start(i), end(i)));
        columns.add("branch:blocks-before", i -> i - start(i));
        columns.add("branch:blocks-after", i -> end(i) - i - 1);
        columns.add("branch:first-story", i -> story[start(i)]);
        columns.add("branch:story-fraction", i -> mass.fraction(start(i), end(i)));
        addBranchMean("branch:story-density", i -> story[i]);
        addBranchMean("branch:link-text", page::link);
        addBranchMean("branch:copied-phrases", i -> page.repeated[i]);
        addBranchMean("branch:match-story", i -> page.cohesion[i]);
        addBranchTotal("branch:headings", i -> Math.min(1, page.headingLevel(i)));
        addBranchTotal("branch:images", i -> Math.min(1, page.blocks.get(i).images()));
        addBranchTotal("branch:inputs", i -> Math.min(1, page.blocks.get(i).inputs()));
    }

    /** Adds the mean of a value over each block's branch, weighted by size. */
    private void addBranchMean(String name, IntToDoubleFunction value) {
        Sums sums = new Sums(n, i -> value.applyAsDouble(i) * page.size(i));
        columns.add(name, i -> sums.of(start(i), end(i)) / (size.of(start(i), end(i)) + 1));
    }

    private void addBranchTotal(String name, IntToDoubleFunction value) {
        Sums sums = new Sums(n, value);
        columns.add(name, i -> sums.of(start(i), end(i)));
    }

    private int start(int block) {
        return layout.from[branch[block]];
    }

    private int end(int block) {
        return layout.to[branch[block]];
    }

    /** Pools the blocks with the same class path, and those whose branches start with the same class path. */
    private void addClassPaths() {
        addGroups("class-path:", layout.sameClassPath);
        int[] sameBranchPath = new int[n];
        Arrays.setAll(sameBranchPath, i -> layout.sameClassPath[start(i)]);
        addGroups("branch-path:", sameBranchPath);
    }

    private void addGroups(String prefix, int[] group) {
        double[] masses = BlockFeatures.totals(group, mass);
        double[] sizes = BlockFeatures.totals(group, size);
        int[] blocks = BlockFeatures.sizes(group);
        columns.add(prefix, "story-density", i -> masses[group[i]] / (sizes[group[i]] + 1));
        columns.add(prefix, "story-fraction", i -> masses[group[i]] / (mass.total() + 1));
        columns.add(prefix, "blocks", i -> blocks[group[i]]);
    }

    /** Locates each block among the paragraphs that are certainly story. A distance is -1 if there is none. */
    private void addCertainProse() {
        int[] previous = new int[n];
        int[] next = new int[n];
        Arrays.fill(previous, -1);
        Arrays.fill(next, -1);
        for (int i = 1; i < n; i++) {
            previous[i] = isCertainProse(i - 1) ? i - 1 : previous[i - 1];
            next[n - 1 - i] = isCertainProse(n - i) ? n - i : next[n - i];
        }
        columns.add("certain:from-previous", i -> previous[i] < 0 ? -1 : i - previous[i]);
        columns.add("certain:to-next", i -> next[i] < 0 ? -1 : next[i] - i);
        Sums certain = new Sums(n, i -> isCertainProse(i) ? 1 : 0);
        columns.add("certain:before", i -> certain.of(0, i));
        columns.add("certain:after", i -> certain.of(i + 1, n));
        // Notes after a story are often in italics, and rarely quote anyone.
        Sums upright = new Sums(n, i -> page.blocks.get(i).italic() < 0.5 ? certain.at(i) : 0);
        Sums quoting = new Sums(n, i -> page.text.has(i, SAID) ? certain.at(i) : 0);
        columns.add("certain:upright-after", i -> upright.of(i + 1, n));
        columns.add("certain:said-after", i -> quoting.of(i + 1, n));
    }

    private boolean isCertainProse(int block) {
        return scores[block] < CERTAIN_STORY && page.size(block) > BlockFeatures.PROSE;
    }

    /** Adds the distance from the opening of the story, in blocks and in the size of the boilerplate between them. */
    private void addOpening() {
        int opening = endOfOpening();
        columns.add("story:from-opening", i -> i - opening);
        columns.add("story:gap-from-opening", i -> size.of(opening, i) - mass.of(opening, i));
    }

    private int endOfOpening() {
        double wanted = Math.min(OPENING, mass.total() / 2);
        int block = 0;
        while (block + 1 < n && mass.of(0, block + 1) < wanted) {
            block++;
        }
        return block;
    }

    private void addDifferences() {
        addDifference("relative:score", i -> scores[i]);
        addDifference("relative:italic", i -> page.blocks.get(i).italic());
        addDifference("relative:match-story", i -> page.cohesion[i]);
    }

    /** Adds the difference between a block's value and its mean over the story. */
    private void addDifference(String name, IntToDoubleFunction value) {
        double mean = new Sums(n, i -> value.applyAsDouble(i) * mass.at(i)).total() / (mass.total() + 1);
        columns.add(name, i -> value.applyAsDouble(i) - mean);
    }

    /** Returns whether the score of the first stage leaves any doubt that a block is spam. */
    public static boolean mayBeStory(double firstScore) {
        return firstScore < CERTAIN;
    }

    /** Reads only the blocks that may be story, which saves time. The others get a neutral score. */
    private void addWording(WordingScore score) {
        double[] wording = new double[n];
        Arrays.setAll(
                wording,
                i -> mayBeStory(scores[i]) ? score.of(page.blocks.get(i).text()) : 0);
        columns.add("wording:block", i -> wording[i]);
        columns.add("wording:block-previous", i -> i > 0 ? wording[i - 1] : 0);
        addDifference("relative:wording", i -> wording[i]);
        int[] group = layout.sameClassPath;
        double[] totals = BlockFeatures.totals(group, new Sums(n, i -> wording[i] * page.size(i)));
        double[] sizes = BlockFeatures.totals(group, size);
        columns.add("class-path:wording", i -> totals[group[i]] / (sizes[group[i]] + 1));
    }
}

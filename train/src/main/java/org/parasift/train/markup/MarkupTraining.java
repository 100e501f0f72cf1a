package org.parasift.train.markup;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.parasift.classify.MarkupModel;
import org.parasift.classify.MarkupRows;
import org.parasift.classify.Trees;
import org.parasift.train.fit.ColumnTable;
import org.parasift.train.fit.TooFewRowsException;
import org.parasift.train.fit.TreeFitter;
import org.parasift.train.fit.TreeSpec;

/**
 * Trains a {@link MarkupModel}. The first stage is the mean of two ensembles, each fitted to half of the sites. The second
 * stage learns from the scores that each half gives the other, as it will meet them on unseen sites.
 */
public final class MarkupTraining {
    private static final TreeSpec FIRST = new TreeSpec(40, 5, 0.2, 0.8, 0.3, 3, 10);
    private static final TreeSpec SECOND = new TreeSpec(140, 5, 0.08, 0.8, 0.2, 10, 30);

    /** One page in this many also trains as each kind of synthetic variant. */
    private static final int VARIANTS = 8;

    /** Lighter rows are sampled in proportion to their weight, which keeps the expected loss. */
    private static final double LEAST_WEIGHT = 1.5;

    /** Shorter extras are mostly bylines and credits, which are boilerplate. */
    private static final int SHORTEST_EXTRA = 40;

    private final List<Example> examples = new ArrayList<>();
    private final long seed;

    /** A real or synthetic page; a block of weight 0 is not trained on. */
    @SuppressWarnings("ArrayRecordComponent") // private and never compared
    private record Example(LabelledPage source, MarkupRows rows, boolean[] story, double[] weights) {}

    /** Labels the blocks of the pages and extracts their features. Pages that lack most of their ground truth are skipped. */
    public MarkupTraining(List<LabelledPage> pages, long seed) {
        this.seed = seed;
        Random random = new Random(seed);
        for (LabelledPage page : pages) {
            MarkupRows rows = MarkupRows.of(page.page());
            boolean[] story = page.story();
            List<String> blocks = page.blocks();
            int found = IntStream.range(0, story.length)
                    .map(i -> story[i] ? blocks.get(i).length() : 0)
                    .sum();
            if (2 * found <= page.body().length()) {
                continue;
            }
            boolean[] ignored = ignored(page, rows, story);
            add(page, rows, story, ignored, i -> true, 1);
            int[] body = IntStream.range(0, story.length)
                    .filter(i -> story[i] && rows.length(i) > 100)
                    .toArray();
            int kind = random.nextInt(VARIANTS);
            if (kind < 3 && body.length > 2) {
                // Public data has few very short stories, pages without class names, or bare fragments.
                int end = body[random.nextInt(kind == 0 ? 2 : body.length)];
                int last = body[body.length - 1];
                int margin = random.nextInt(6);
                IntPredicate keep =
                        switch (kind) {
                            case 0 -> i -> i <= end || (i > last && !story[i]);
                            case 1 -> i -> true;
                            default -> i -> (i >= body[0] - margin && i <= end) || (i > last && i <= last + margin);
                        };
                add(page, rows.variant(keep, kind == 0), story, ignored, keep, 0.5);
            }
        }
    }

    /** Returns the blocks that belong to the story although the ground truth omits them. */
    private static boolean[] ignored(LabelledPage page, MarkupRows rows, boolean[] story) {
        boolean[] ignored = rows.extras(story);
        Set<String> open = new HashSet<>();
        page.extras().forEach(text -> open.add(WordGrams.spaced(text)));
        page.optional().forEach(text -> open.add(WordGrams.spaced(text)));
        List<String> blocks = page.blocks();
        // Further copies of a headline or caption are boilerplate.
        IntStream.range(0, story.length)
                .filter(i -> ignored[i] || (story[i] && !open.isEmpty()))
                .forEach(i -> open.remove(WordGrams.spaced(blocks.get(i))));
        for (int i = 0; i < story.length; i++) {
            ignored[i] = !story[i]
                    && (ignored[i]
                            || (!open.isEmpty()
                                    && rows.length(i) >= SHORTEST_EXTRA
                                    && open.remove(WordGrams.spaced(blocks.get(i)))));
        }
        return ignored;
    }

    /** Weights blocks by length, relative to the story's, so that the loss follows the mean F1 over pages. */
    private void add(
            LabelledPage page, MarkupRows rows, boolean[] story, boolean[] ignored, IntPredicate keep, double weight) {
        int[] kept = IntStream.range(0, story.length).filter(keep).toArray();
        boolean[] labels = new boolean[kept.length];
        double total = 2000;
        for (int i = 0; i < kept.length; i++) {
            labels[i] = story[kept[i]];
            total += labels[i] ? rows.length(i) : 0;
        }
        double[] weights = new double[kept.length];
        for (int i = 0; i < kept.length; i++) {
            weights[i] = ignored[kept[i]] ? 0 : weight * 50 * (Math.min(600, rows.length(i)) + 20) / total;
        }
        examples.add(new Example(page, rows, labels, weights));
    }

    /**
     * Fits a model.
     *
     * @param selected the pages to train on
     * @param manifest entries to add to the model's manifest
     * @throws TooFewRowsException if the pages are from fewer than two sites
     */
    public MarkupModel fit(Predicate<LabelledPage> selected, Map<String, String> manifest) {
        List<Example> train = examples.stream()
                .filter(example -> selected.test(example.source))
                .toList();
        List<String> sites = train.stream()
                .map(example -> example.source.site())
                .distinct()
                .sorted()
                .toList();
        if (sites.size() < 2) {
            throw new TooFewRowsException(
                    "pages that contain their body come from " + sites.size() + " sites (expected at least 2)");
        }
        Map<String, Integer> halves = new TreeMap<>();
        sites.forEach(site -> halves.put(site, halves.size() % 2));
        Random random = new Random(seed);
        List<String> columns = train.get(0).rows.columns();
        List<Trees> first = new ArrayList<>();
        for (int half = 0; half < 2; half++) {
            ColumnTable table = new ColumnTable(columns);
            for (Example example : train) {
                if (halves.getOrDefault(example.source.site(), 0) == half) {
                    sample(example, example.rows, i -> false, table, random);
                }
            }
            first.add(TreeFitter.fit(table, FIRST, seed));
        }
        ColumnTable table =
                new ColumnTable(train.get(0).rows.secondStage(first.get(0)).columns());
        for (Example example : train) {
            Trees unseen = first.get(1 - halves.getOrDefault(example.source.site(), 0));
            double[] scores = example.rows.score(unseen);
            sample(
                    example,
                    example.rows.secondStage(unseen),
                    i -> Math.abs(scores[i]) < 3 || scores[i] > 0 == example.story[i],
                    table,
                    random);
        }
        Map<String, String> entries = new TreeMap<>(manifest);
        entries.put(
                "pages",
                String.valueOf(train.stream()
                        .map(example -> example.source.page())
                        .distinct()
                        .count()));
        entries.put("sites", String.valueOf(sites.size()));
        entries.put("seed", String.valueOf(seed));
        entries.put("first stage", FIRST.toString());
        entries.put("second stage", SECOND.toString());
        Trees mean = Trees.builder(columns, new double[1])
                .all(0, first.get(0).times(0.5))
                .all(0, first.get(1).times(0.5))
                .build();
        return MarkupModel.of(mean, TreeFitter.fit(table, SECOND, seed), entries);
    }

    private static void sample(Example example, MarkupRows rows, IntPredicate hard, ColumnTable table, Random random) {
        for (int i = 0; i < rows.size(); i++) {
            double weight = example.weights[i];
            double least = hard.test(i) ? LEAST_WEIGHT / 4 : 2 * LEAST_WEIGHT;
            if (random.nextDouble() * least < weight) {
                table.add(rows.row(i), !example.story[i], (float) Math.max(weight, least));
            }
        }
    }
}

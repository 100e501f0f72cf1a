package org.parasift.train.internal.markup;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.parts.markup.MarkupModel;
import org.parasift.train.internal.fit.ColumnTable;
import org.parasift.train.internal.fit.TooFewRowsException;
import org.parasift.train.internal.fit.TreeFitter;
import org.parasift.train.internal.fit.TreeSpec;
import org.parasift.train.internal.settings.Settings;

/**
 * Fits the two stages of a {@link MarkupModel}. The first is the mean of two ensembles, each fitted to half of the sites.
 * The second learns from the scores that each half gives the other, as it will meet them on unseen sites.
 *
 * @param <T> the source of a page, by which the training pages are selected
 */
final class BlockTraining<T> {
    private final List<TrainingPage<T>> pages = new ArrayList<>();
    private final TreeSpec firstSpec;
    private final TreeSpec secondSpec;
    /** Lighter rows are sampled in proportion to their weight, which keeps the expected loss. */
    private final double samplingWeight;

    /** The same for second-stage rows that the first stage does not get right by {@link #easyMargin}. */
    private final double hardSamplingWeight;

    private final double easyMargin;
    private final long seed;

    BlockTraining(Settings settings) {
        this.firstSpec = settings.trees("markup.first");
        this.secondSpec = settings.trees("markup.second");
        this.samplingWeight = settings.number("markup.sampling-weight");
        this.hardSamplingWeight = settings.number("markup.hard-sampling-weight");
        this.easyMargin = settings.number("markup.easy-margin");
        this.seed = settings.seed();
    }

    /** Adds a real or synthetic page. A block of weight 0 is not trained on. */
    void add(T source, String site, MarkupRows rows, boolean[] story, double[] weights) {
        pages.add(new TrainingPage<>(source, site, rows, story, weights));
    }

    /** Returns the pages of the selected sources, in the order in which they were added. */
    List<TrainingPage<T>> select(Predicate<T> selected) {
        return pages.stream().filter(page -> selected.test(page.source())).toList();
    }

    /** Fits the first stage; throws {@link TooFewRowsException} if the pages are from fewer than two sites. */
    FirstStage fitFirstStage(List<TrainingPage<T>> train, Random random) {
        List<String> sites = sites(train);
        if (sites.size() < 2) {
            throw new TooFewRowsException(
                    "pages that contain their body come from " + sites.size() + " sites (expected at least 2)");
        }
        Map<String, Integer> halves = new TreeMap<>();
        sites.forEach(site -> halves.put(site, halves.size() % 2));
        List<Trees> ensembles = new ArrayList<>();
        for (int half = 0; half < 2; half++) {
            ColumnTable table = new ColumnTable(train.getFirst().rows().columns());
            for (TrainingPage<T> page : train) {
                if (halves.getOrDefault(page.site(), 0) == half) {
                    sample(page, page.rows(), i -> false, table, random);
                }
            }
            ensembles.add(TreeFitter.fit(table, firstSpec, seed));
        }
        return new FirstStage(halves, ensembles);
    }

    /** Adds a sample of a page's second-stage rows to a table, with more of those that the first stage finds hard. */
    void sampleSecondStage(TrainingPage<T> page, Trees firstStage, MarkupRows rows, ColumnTable table, Random random) {
        double[] scores = page.rows().score(firstStage);
        IntPredicate hard = i -> Math.abs(scores[i]) < easyMargin || scores[i] > 0 == page.story()[i];
        sample(page, rows, hard, table, random);
    }

    Trees fitSecondStage(ColumnTable table) {
        return TreeFitter.fit(table, secondSpec, seed);
    }

    /** Returns a mutable copy of a manifest, with entries on the training pages and the trees. */
    Map<String, String> manifest(List<TrainingPage<T>> train, Map<String, String> manifest) {
        Map<String, String> entries = new TreeMap<>(manifest);
        long sources = train.stream().map(TrainingPage::source).distinct().count();
        entries.put("pages", String.valueOf(sources));
        entries.put("sites", String.valueOf(sites(train).size()));
        entries.put("seed", String.valueOf(seed));
        entries.put("first stage", firstSpec.toString());
        entries.put("second stage", secondSpec.toString());
        return entries;
    }

    private List<String> sites(List<TrainingPage<T>> train) {
        return train.stream().map(TrainingPage::site).distinct().sorted().toList();
    }

    private void sample(TrainingPage<T> page, MarkupRows rows, IntPredicate hard, ColumnTable table, Random random) {
        for (int i = 0; i < rows.size(); i++) {
            double weight = page.weights()[i];
            double min = hard.test(i) ? hardSamplingWeight : samplingWeight;
            if (random.nextDouble() * min < weight) {
                table.add(rows.row(i), !page.story()[i], (float) Math.max(weight, min));
            }
        }
    }
}

package org.parasift.train.markup;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.parasift.classify.MarkupModel;
import org.parasift.classify.MarkupRows;
import org.parasift.classify.TextScores;
import org.parasift.classify.Trees;
import org.parasift.train.fit.ColumnTable;
import org.parasift.train.fit.TooFewRowsException;
import org.parasift.train.fit.TreeFitter;
import org.parasift.train.fit.TreeSpec;
import org.parasift.train.internal.settings.Settings;

/**
 * Fits the two stages of a {@link MarkupModel}. The first is the mean of two ensembles, each fitted to half of the sites.
 * The second learns from the scores that each half gives the other, as it will meet them on unseen sites.
 *
 * @param <T> the source of a page, by which the training pages are selected
 */
public final class BlockTraining<T> {
    private final List<TrainingPage<T>> pages = new ArrayList<>();
    private final TreeSpec firstSpec;
    private final TreeSpec secondSpec;
    /** Lighter rows are sampled in proportion to their weight, which keeps the expected loss. */
    private final double samplingWeight;

    /** The same for second-stage rows that the first stage does not get right by {@link #easyMargin}. */
    private final double hardSamplingWeight;

    private final double easyMargin;
    private final long seed;

    /** Creates a trainer that samples rows as for the built-in markup model. */
    public BlockTraining(TreeSpec first, TreeSpec second, long seed) {
        this(first, second, Settings.defaults().with("seed", seed), "markup");
    }

    /**
     * Creates a trainer from a section of a settings file. Internal to Parasift.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag") // Javadoc supports the tag on methods
    public BlockTraining(Settings settings, String section) {
        this(settings.trees(section + ".first"), settings.trees(section + ".second"), settings, section);
    }

    private BlockTraining(TreeSpec first, TreeSpec second, Settings settings, String section) {
        this.firstSpec = first;
        this.secondSpec = second;
        this.samplingWeight = settings.number(section + ".sampling-weight");
        this.hardSamplingWeight = settings.number(section + ".hard-sampling-weight");
        this.easyMargin = settings.number(section + ".easy-margin");
        this.seed = settings.seed();
    }

    /** Adds a real or synthetic page. A block of weight 0 is not trained on. */
    public void add(T source, String site, MarkupRows rows, boolean[] story, double[] weights) {
        pages.add(new TrainingPage<>(source, site, rows, story, weights));
    }

    /**
     * Fits a model to the selected pages, and adds entries to its manifest.
     *
     * @param offset the log-odds added to the second stage; a negative value keeps more text
     * @throws TooFewRowsException if the pages are from fewer than two sites
     */
    public MarkupModel fit(Predicate<T> selected, Map<String, String> manifest, double offset) {
        return fit(selected, manifest, offset, MarkupModel::of);
    }

    /** Fits a model as {@link #fit(Predicate, Map, double)} does, to rows that were extracted with a wording score. */
    public MarkupModel fit(Predicate<T> selected, Map<String, String> manifest, double offset, TextScores wording) {
        return fit(
                selected,
                manifest,
                offset,
                (first, second, entries) -> MarkupModel.of(wording, first, second, entries));
    }

    private interface ModelFactory {
        MarkupModel of(Trees first, Trees second, Map<String, String> manifest);
    }

    private MarkupModel fit(Predicate<T> selected, Map<String, String> manifest, double offset, ModelFactory factory) {
        List<TrainingPage<T>> train = select(selected);
        Random random = new Random(seed);
        FirstStage first = fitFirstStage(train, random);
        List<String> wider =
                train.get(0).rows().secondStage(first.without(train.get(0))).columns();
        ColumnTable table = new ColumnTable(wider);
        for (TrainingPage<T> page : train) {
            Trees unseen = first.without(page);
            sampleSecondStage(page, unseen, page.rows().secondStage(unseen), table, random);
        }
        Trees second = Trees.builder(wider, new double[] {offset})
                .all(0, fitSecondStage(table))
                .build();
        return factory.of(first.mean(), second, manifest(train, manifest));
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
            ColumnTable table = new ColumnTable(train.get(0).rows().columns());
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

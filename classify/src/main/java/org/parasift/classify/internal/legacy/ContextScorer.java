package org.parasift.classify.internal.legacy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Reason;
import org.parasift.classify.internal.legacy.columns.ContextColumns;
import org.parasift.classify.internal.legacy.columns.LayoutColumns;
import org.parasift.classify.internal.legacy.columns.StorySentenceRule;
import org.parasift.classify.internal.legacy.columns.VoiceColumns;
import org.parasift.classify.internal.math.tree.BitSlicedTrees;
import org.parasift.classify.internal.math.tree.Contributions;
import org.parasift.classify.internal.math.tree.Ensemble;
import org.parasift.classify.internal.math.tree.RunSmoothing;
import org.parasift.classify.internal.math.tree.UsedColumns;
import org.parasift.classify.internal.parts.markup.PlaceColumns;
import org.parasift.classify.internal.score.Scorer;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.text.Buffers;

/**
 * Scores a text in two stages. The first scores all paragraphs in batches. The second rescores each one from its own
 * features, {@link ContextColumns} and, if the model has them, {@link LayoutColumns}. Owned by one thread.
 */
public final class ContextScorer implements Scorer.Worker {
    /** The number of first-stage rows that are cached; the rows of a longer text are extracted again. */
    private static final int KEPT = 1024;

    /** Subtracted from the first-stage score for unrelated text if the second stage has no such output. */
    private static final double FOREIGN_BAR = 1;

    /** The second stage scores boilerplate and text from unrelated articles. */
    static final int MAX_OUTPUTS = 2;

    /** With all first-stage scores below this, a paragraph is settled as story text; that holds for a third of all. */
    private static final double SETTLED = -6;

    private final Extractor extractor;
    private final AnalyzedPage page;
    private final Ensemble trees;
    private final @Nullable RunSmoothing smoothing;
    private final @Nullable Ensemble second;
    private final boolean readsPlaces;
    private final int columns;
    private final int outputs;
    private final ContextColumns context;
    private final @Nullable LayoutColumns layout;
    private final PlaceColumns place;
    private final int width;
    private final Ensemble.Scratch firstScratch;
    private final Ensemble.Scratch secondScratch;
    private final float[][] batch = new float[BitSlicedTrees.ROWS][];
    /** Paragraph {@code p} has row {@code p % KEPT}. */
    private float[][] rows = {};

    private double[] first = {};
    private double[] gains = {};
    private int paragraphs;
    private boolean described;

    /** The paragraph in each row of {@link #batch}. */
    private final int[] batched = new int[BitSlicedTrees.ROWS];

    /** Whether the open text has a layout, unlike a standalone text. */
    private boolean isArticle;

    private boolean scoresOnDemand;
    private boolean rescored;

    private double[] secondScores = {};

    /** Creates a scorer for the texts that are opened in a page. */
    public ContextScorer(
            Ensemble trees,
            Optional<RunSmoothing> smoothing,
            Optional<Ensemble> second,
            StorySentenceRule storySentences,
            Extractor extractor,
            AnalyzedPage page) {
        this.extractor = extractor;
        this.page = page;
        this.trees = trees;
        this.smoothing = smoothing.orElse(null);
        this.second = second.orElse(null);
        this.readsPlaces = second.isPresent() && readsPlaces(second.get());
        this.columns = trees.columns().size();
        this.outputs = trees.outputs();
        UsedColumns used = second.map(UsedColumns::of).orElse(UsedColumns.ALL);
        this.context = new ContextColumns(used);
        this.layout =
                LayoutColumns.applyTo(trees.columns()) ? new LayoutColumns(extractor, storySentences, used) : null;
        this.place = new PlaceColumns(used);
        this.width = names(trees.columns()).size();
        this.firstScratch = new Ensemble.Scratch(columns, outputs);
        this.secondScratch = new Ensemble.Scratch(width, MAX_OUTPUTS);
    }

    /** Lists the second-stage columns for a model with these first-stage columns. */
    public static List<String> names(List<String> columns) {
        List<String> names = new ArrayList<>(columns);
        names.addAll(ContextColumns.NAMES);
        if (LayoutColumns.applyTo(columns)) {
            names.addAll(LayoutColumns.NAMES);
            names.addAll(PlaceColumns.NAMES);
        }
        return List.copyOf(names);
    }

    /** Returns whether second-stage trees have the expected columns. Stored models may lack the last groups. */
    static boolean accepts(List<String> columns, List<String> second) {
        List<String> all = names(columns);
        int withoutPlace = all.size() - PlaceColumns.NAMES.size();
        return second.equals(all)
                || (LayoutColumns.applyTo(columns)
                        && (second.equals(all.subList(0, withoutPlace))
                                || second.equals(all.subList(0, withoutPlace - VoiceColumns.NAMES.size()))));
    }

    /** Returns whether second-stage trees have {@link PlaceColumns}. */
    public static boolean readsPlaces(Ensemble second) {
        return second.columns().containsAll(PlaceColumns.NAMES);
    }

    @Override
    public boolean isErrorPage() {
        return layout != null && layout.isErrorPage();
    }

    @Override
    public String storySentence(int paragraph) {
        return layout == null ? "" : layout.storySentence(paragraph);
    }

    /** Returns whether the second stage scores a paragraph. Models with {@link PlaceColumns} skip settled paragraphs, but score articles of one paragraph. */
    private boolean appliesSecond(int paragraph) {
        if (isErrorPage()) {
            return true;
        }
        return readsPlaces
                ? isArticle && Math.max(first[paragraph * outputs], first[paragraph * outputs + 1]) >= SETTLED
                : paragraphs > 1;
    }

    @Override
    public void reset(@Nullable Layout next) {
        isArticle = next != null;
        paragraphs = 0;
        rescored = false;
        described = false;
        if (layout != null) {
            layout.set(next);
        }
    }

    @Override
    public void expectFewParagraphs() {
        scoresOnDemand = true;
    }

    @Override
    public void score(int paragraph, double[] into) {
        read();
        System.arraycopy(first, paragraph * outputs, into, 0, outputs);
        if (second != null && appliesSecond(paragraph)) {
            if (scoresOnDemand) {
                scoreSecondStage(second, paragraph, paragraph + 1);
            } else if (!rescored) {
                scoreSecondStage(second, 0, paragraphs);
                rescored = true;
            }
            int count = second.outputs();
            into[0] = secondScores[paragraph * count];
            into[1] = count > 1 ? secondScores[paragraph * count + 1] : into[1] - FOREIGN_BAR;
        }
    }

    @Override
    public List<Reason> reasons(int paragraph, int output) {
        if (second != null && appliesSecond(paragraph) && output < second.outputs()) {
            float[] row = row(paragraph);
            Contributions behind = new Contributions(trees, row, row[columns + 1] > row[columns] ? 1 : 0);
            Contributions contributions = new Contributions(second, row, output);
            contributions.spread(behind, ContextColumns.OWN_SCORES, behind.bias + behind.sum());
            return contributions.reasons();
        }
        float[] row = new float[columns];
        extractor.fill(page, paragraph, row);
        Contributions contributions = new Contributions(trees, row, output);
        contributions.bias -= second != null && appliesSecond(paragraph) && output == 1 ? FOREIGN_BAR : 0;
        return contributions.reasons();
    }

    private void scoreSecondStage(Ensemble second, int from, int to) {
        int each = second.outputs();
        for (int start = from; start < to; start += BitSlicedTrees.ROWS) {
            int count = 0;
            for (int p = start; p < Math.min(to, start + BitSlicedTrees.ROWS); p++) {
                if (appliesSecond(p)) {
                    batched[count] = p;
                    batch[count++] = row(p);
                }
            }
            if (count > 0) {
                second.score(batch, count, secondScratch);
            }
            for (int i = 0; i < count; i++) {
                System.arraycopy(secondScratch.scores, i * each, secondScores, batched[i] * each, each);
            }
        }
    }

    /**
     * Returns a paragraph's second-stage row, valid until the next batch. If the scorer has a second stage, only the
     * columns that it splits on are certain to be computed.
     */
    public float[] row(int paragraph) {
        if (!described) {
            context.open(page, first, outputs);
            if (layout != null) {
                layout.describe();
                place.open(paragraphs);
                for (int p = 0; p < paragraphs; p++) {
                    place.add(layout.text(p), first[p * outputs]);
                }
            }
            described = true;
        }
        float[] row = rows[paragraph % KEPT];
        if (paragraphs > KEPT) {
            extractor.fill(page, paragraph, row);
        }
        context.fill(paragraph, row, columns);
        if (layout != null) {
            int placeFrom = width - PlaceColumns.NAMES.size();
            layout.fill(paragraph, row, placeFrom - LayoutColumns.NAMES.size());
            place.fill(paragraph, row, placeFrom);
        }
        return row;
    }

    /** Computes the first-stage scores of all paragraphs, once per text. */
    public void read() {
        if (paragraphs > 0) {
            return;
        }
        paragraphs = page.paragraphs();
        makeRoom();
        for (int start = 0; start < paragraphs; start += BitSlicedTrees.ROWS) {
            int count = Math.min(BitSlicedTrees.ROWS, paragraphs - start);
            for (int i = 0; i < count; i++) {
                batch[i] = rows[(start + i) % KEPT];
                extractor.fill(page, start + i, batch[i]);
                if (layout != null) {
                    layout.note(start + i, batch[i]);
                }
            }
            trees.score(batch, count, firstScratch);
            System.arraycopy(firstScratch.scores, 0, first, start * outputs, count * outputs);
        }
        if (smoothing != null) {
            smooth(smoothing);
        }
        if (layout != null) {
            layout.open(first, outputs);
        }
    }

    private void smooth(RunSmoothing how) {
        // Compute all gains first, so that one gain does not raise its neighbours.
        for (int p = 0; p < paragraphs; p++) {
            gains[p] = RunGains.gain(how, first, outputs, p, paragraphs);
        }
        for (int p = 0; p < paragraphs; p++) {
            first[p * outputs + how.output()] += gains[p];
        }
    }

    private void makeRoom() {
        first = Buffers.fit(first, paragraphs * outputs);
        secondScores = Buffers.fit(secondScores, paragraphs * MAX_OUTPUTS);
        gains = Buffers.fit(gains, paragraphs);
        int old = rows.length;
        int needed = Math.min(KEPT, paragraphs);
        if (old < needed) {
            rows = Arrays.copyOf(rows, Math.min(KEPT, Math.max(needed, 2 * old)));
            for (int i = old; i < rows.length; i++) {
                rows[i] = new float[width];
            }
        }
    }
}

package org.parasift.classify;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.Layout;
import org.parasift.classify.internal.text.PlaceColumns;
import org.parasift.classify.internal.tree.BitSlicedTrees;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.Page;

/**
 * Scores a text in two stages. The first scores all paragraphs in batches. The second rescores each one from its own
 * features, {@link ContextColumns} and, if the model has them, {@link LayoutColumns}. Owned by one thread.
 */
final class ContextScorer {
    /** The number of first-stage rows that are cached; the rows of a longer text are extracted again. */
    private static final int KEPT = 1024;

    /** Subtracted from the first-stage score for unrelated text if the second stage has no such output. */
    static final double FOREIGN_BAR = 1;

    /** The second stage scores boilerplate and text from unrelated articles. */
    static final int MAX_OUTPUTS = 2;

    /** With all first-stage scores below this, a paragraph is settled as story text; that holds for a third of all. */
    private static final double SETTLED = -6;

    private final int columns;
    private final int outputs;
    private final ContextColumns context = new ContextColumns();
    private final @Nullable LayoutColumns layout;
    private final PlaceColumns place = new PlaceColumns();
    private final int width;
    private final Trees.Scratch firstScratch;
    private final Trees.Scratch secondScratch;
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

    private boolean rescored;

    private double[] secondScores = {};

    ContextScorer(List<String> columns, int outputs) {
        this.columns = columns.size();
        this.outputs = outputs;
        this.layout = LayoutColumns.applyTo(columns) ? new LayoutColumns(columns) : null;
        this.width = names(columns).size();
        this.firstScratch = new Trees.Scratch(this.columns, outputs);
        this.secondScratch = new Trees.Scratch(width, MAX_OUTPUTS);
    }

    /** Lists the second-stage columns for a model with these first-stage columns. */
    static List<String> names(List<String> columns) {
        List<String> names = new ArrayList<>(columns);
        names.addAll(ContextColumns.names());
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

    /** Returns whether the text that was scored last is an error, bot-check or region-block page. */
    boolean isErrorPage() {
        return layout != null && layout.isErrorPage();
    }

    /** Returns {@link LayoutColumns#storySentence} for a paragraph that was scored. */
    String storySentence(FeatureExtractor extractor, int paragraph) {
        return layout == null ? "" : layout.storySentence(extractor, paragraph);
    }

    /** Returns whether the second stage scores a paragraph. Models with {@link PlaceColumns} skip settled paragraphs, but score articles of one paragraph. */
    boolean appliesSecond(Trees second, int paragraph) {
        if (isErrorPage()) {
            return true;
        }
        return readsPlaces(second)
                ? isArticle && Math.max(first[paragraph * outputs], first[paragraph * outputs + 1]) >= SETTLED
                : paragraphs > 1;
    }

    /** Returns whether second-stage trees have {@link PlaceColumns}, which come last. */
    static boolean readsPlaces(Trees second) {
        return second.columns()
                .get(second.columns().size() - 1)
                .equals(PlaceColumns.NAMES.get(PlaceColumns.NAMES.size() - 1));
    }

    /** Starts another text, which has a layout if it was preprocessed with {@link Preprocessor#LAYOUT}. */
    void reset(@Nullable Layout next) {
        isArticle = next != null;
        paragraphs = 0;
        rescored = false;
        described = false;
        if (layout != null) {
            layout.set(next);
        }
    }

    /** Writes a paragraph's scores. */
    void score(
            FeatureExtractor extractor,
            Page page,
            int paragraph,
            Trees trees,
            Optional<RunSmoothing> smoothing,
            Optional<Trees> second,
            double[] into) {
        read(extractor, page, trees, smoothing);
        System.arraycopy(first, paragraph * outputs, into, 0, outputs);
        if (second.isPresent() && appliesSecond(second.get(), paragraph)) {
            scoreAgain(extractor, page, paragraph, second.get(), into);
        }
    }

    private void scoreAgain(FeatureExtractor extractor, Page page, int paragraph, Trees second, double[] into) {
        int count = second.outputs();
        if (!rescored) {
            scoreSecondStage(extractor, page, second);
        }
        into[0] = secondScores[paragraph * count];
        into[1] = count > 1 ? secondScores[paragraph * count + 1] : into[1] - FOREIGN_BAR;
    }

    private void scoreSecondStage(FeatureExtractor extractor, Page page, Trees second) {
        if (layout != null) {
            layout.setLegacy(second.columns().size() < width - PlaceColumns.NAMES.size());
        }
        int each = second.outputs();
        for (int start = 0; start < paragraphs; start += BitSlicedTrees.ROWS) {
            int count = 0;
            for (int p = start; p < Math.min(paragraphs, start + BitSlicedTrees.ROWS); p++) {
                if (appliesSecond(second, p)) {
                    batched[count] = p;
                    batch[count++] = row(extractor, page, p);
                }
            }
            if (count > 0) {
                second.score(batch, count, secondScratch);
            }
            for (int i = 0; i < count; i++) {
                System.arraycopy(secondScratch.scores, i * each, secondScores, batched[i] * each, each);
            }
        }
        rescored = true;
    }

    /** Returns a paragraph's second-stage row, valid until the next batch. */
    float[] row(FeatureExtractor extractor, Page page, int paragraph) {
        if (!described) {
            context.open(page, first, outputs);
            place.open(paragraphs);
            for (int p = 0; layout != null && p < paragraphs; p++) {
                place.add(layout.text(p), first[p * outputs]);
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
            layout.fill(extractor, paragraph, row, placeFrom - LayoutColumns.NAMES.size());
            place.fill(paragraph, row, placeFrom);
        }
        return row;
    }

    /** Computes the first-stage scores of all paragraphs, once per text. */
    void read(FeatureExtractor extractor, Page page, Trees trees, Optional<RunSmoothing> smoothing) {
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
        if (smoothing.isPresent()) {
            smooth(smoothing.get());
        }
        if (layout != null) {
            layout.open(first, outputs);
        }
    }

    private void smooth(RunSmoothing how) {
        // Compute all gains first, so that one gain does not raise its neighbours.
        for (int p = 0; p < paragraphs; p++) {
            gains[p] = how.gain(first, outputs, p, paragraphs);
        }
        for (int p = 0; p < paragraphs; p++) {
            first[p * outputs + how.output()] += gains[p];
        }
    }

    private void makeRoom() {
        if (gains.length < paragraphs) {
            int room = Math.max(paragraphs, 2 * gains.length);
            first = new double[room * outputs];
            secondScores = new double[room * MAX_OUTPUTS];
            gains = new double[room];
        }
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

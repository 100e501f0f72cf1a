package org.parasift.train.markup;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.parasift.classify.MarkupModel;
import org.parasift.classify.MarkupRows;
import org.parasift.classify.WebPage;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.train.fit.TooFewRowsException;
import org.parasift.train.fit.TreeSpec;

/** Trains a {@link MarkupModel} on labelled pages and synthetic variants of them. */
public final class MarkupTraining {
    private static final TreeSpec FIRST = new TreeSpec(40, 5, 0.2, 0.8, 0.3, 3, 10);
    private static final TreeSpec SECOND = new TreeSpec(140, 5, 0.08, 0.8, 0.2, 10, 30);

    /** One page in this many also trains as each kind of synthetic variant. */
    private static final int VARIANTS = 8;

    /** The weight of the lines that {@link SyntheticMarkup} adds, and of the page around them. */
    private static final double ADDED = 1.5;

    private static final double AROUND = 0.15;

    /** Shorter extras are mostly bylines and credits, which are boilerplate. */
    private static final int SHORTEST_EXTRA = 40;

    private final BlockTraining<LabelledPage> blocks;

    /** Labels the blocks of the pages and extracts their features. Pages that lack most of their ground truth are skipped. */
    public MarkupTraining(List<LabelledPage> pages, long seed) {
        blocks = new BlockTraining<>(FIRST, SECOND, seed);
        SyntheticMarkup synthetic = new SyntheticMarkup(pages, seed);
        Random random = new Random(seed);
        for (LabelledPage page : pages) {
            MarkupRows rows = MarkupRows.of(page.page());
            boolean[] story = page.story();
            List<String> texts = page.blocks();
            int found = IntStream.range(0, story.length)
                    .map(i -> story[i] ? texts.get(i).length() : 0)
                    .sum();
            if (2 * found <= page.body().length()) {
                continue;
            }
            boolean[] ignored = ignored(page, texts, rows, story);
            add(page, rows, story, i -> ignored[i] ? 0 : 1, i -> true);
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
                add(page, rows.variant(keep, kind == 0), story, i -> ignored[i] ? 0 : 0.5, keep);
            } else if (kind > 3) {
                List<String> paragraphs =
                        IntStream.of(body).mapToObj(texts::get).toList();
                synthetic.change(page, paragraphs).ifPresent(changed -> add(page, changed));
            }
        }
    }

    private void add(LabelledPage source, SyntheticMarkup.Page changed) {
        WebPage page = HtmlText.page(source.id(), changed.html());
        MarkupRows rows = MarkupRows.of(page);
        List<String> texts =
                page.article().paragraphs().stream().map(page.article()::text).toList();
        boolean[] story = WordGrams.label(texts, source.body());
        boolean[] ignored = ignored(source, texts, rows, story);
        Set<String> real = new HashSet<>(source.blocks());
        double[] weights = new double[story.length];
        for (int i = 0; i < story.length; i++) {
            boolean added = !real.contains(texts.get(i));
            String words = added ? WordGrams.spaced(texts.get(i)) : "";
            story[i] |= changed.story().contains(words);
            weights[i] = changed.story().contains(words)
                    ? ADDED
                    : ignored[i] || changed.open().contains(words) ? 0 : added && !story[i] ? ADDED : AROUND;
        }
        add(source, rows, story, i -> weights[i], i -> true);
    }

    /** Returns the blocks that belong to the story although the ground truth omits them. */
    private static boolean[] ignored(LabelledPage page, List<String> blocks, MarkupRows rows, boolean[] story) {
        boolean[] ignored = rows.extras(story);
        Set<String> open = new HashSet<>();
        page.extras().forEach(text -> open.add(WordGrams.spaced(text)));
        page.optional().forEach(text -> open.add(WordGrams.spaced(text)));
        // Further copies of a headline or caption are boilerplate.
        IntStream.range(0, story.length)
                .filter(i -> ignored[i] || (story[i] && !open.isEmpty()))
                .forEach(i -> open.remove(WordGrams.spaced(blocks.get(i))));
        for (int i = 0; i < story.length; i++) {
            boolean mayBeOpen = !open.isEmpty() && rows.length(i) >= SHORTEST_EXTRA;
            ignored[i] = !story[i] && (ignored[i] || (mayBeOpen && open.remove(WordGrams.spaced(blocks.get(i)))));
        }
        return ignored;
    }

    /** Weights blocks by length, relative to the story's, so that the loss follows the mean F1 over pages. */
    private void add(
            LabelledPage page, MarkupRows rows, boolean[] story, IntToDoubleFunction weight, IntPredicate keep) {
        int[] kept = IntStream.range(0, story.length).filter(keep).toArray();
        boolean[] labels = new boolean[kept.length];
        double total = 2000;
        for (int i = 0; i < kept.length; i++) {
            labels[i] = story[kept[i]];
            total += labels[i] ? rows.length(i) : 0;
        }
        double[] weights = new double[kept.length];
        for (int i = 0; i < kept.length; i++) {
            weights[i] = weight.applyAsDouble(kept[i]) * 50 * (Math.min(600, rows.length(i)) + 20) / total;
        }
        blocks.add(page, page.site(), rows, labels, weights);
    }

    /** Fits a model to the selected pages; throws {@link TooFewRowsException} if they are from fewer than two sites. */
    public MarkupModel fit(Predicate<LabelledPage> selected, Map<String, String> manifest) {
        return blocks.fit(selected, manifest, 0);
    }
}

package org.parasift.train.internal.markup;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.parts.markup.MarkupModel;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.train.internal.fit.TooFewRowsException;
import org.parasift.train.internal.settings.Settings;

/** Trains a {@link MarkupModel} on labelled pages and synthetic variants of them. */
public final class MarkupTraining {
    /** One page in this many also trains as each kind of synthetic variant. */
    private static final int VARIANTS = 8;

    private final Settings settings;
    private final BlockTraining<LabelledPage> blocks;

    /** Labels the blocks of the pages and extracts their features. Pages that lack most of their ground truth are skipped. */
    public MarkupTraining(List<LabelledPage> pages, long seed) {
        this(pages, Settings.defaults().with("seed", seed));
    }

    /** Prepares the pages with the values of a settings file. */
    public MarkupTraining(List<LabelledPage> pages, Settings settings) {
        this.settings = settings;
        blocks = new BlockTraining<>(settings);
        double coverage = settings.number("markup.coverage-fraction");
        double variantWeight = settings.number("markup.variant-weight");
        long seed = settings.seed();
        SyntheticMarkup synthetic = new SyntheticMarkup(pages, seed);
        Random random = new Random(seed);
        for (LabelledPage page : pages) {
            MarkupRows rows = MarkupRows.of(page.page());
            boolean[] story = page.story();
            List<String> texts = page.blocks();
            int found = IntStream.range(0, story.length)
                    .map(i -> story[i] ? texts.get(i).length() : 0)
                    .sum();
            if (found <= coverage * page.body().length()) {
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
                IntPredicate keep = switch (kind) {
                    case 0 -> i -> i <= end || (i > last && !story[i]);
                    case 1 -> i -> true;
                    default -> i -> (i >= body[0] - margin && i <= end) || (i > last && i <= last + margin);
                };
                add(page, rows.variant(keep, kind == 0), story, i -> ignored[i] ? 0 : variantWeight, keep);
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
        double addedWeight = settings.number("markup.synthetic.added-weight");
        double pageWeight = settings.number("markup.synthetic.page-weight");
        double[] weights = new double[story.length];
        for (int i = 0; i < story.length; i++) {
            boolean added = !real.contains(texts.get(i));
            String words = added ? WordGrams.spaced(texts.get(i)) : "";
            story[i] |= changed.story().contains(words);
            if (changed.story().contains(words)) {
                weights[i] = addedWeight;
            } else if (!ignored[i] && !changed.open().contains(words)) {
                weights[i] = added && !story[i] ? addedWeight : pageWeight;
            }
        }
        add(source, rows, story, i -> weights[i], i -> true);
    }

    /** Returns the blocks that belong to the story although the ground truth omits them. */
    private boolean[] ignored(LabelledPage page, List<String> blocks, MarkupRows rows, boolean[] story) {
        int shortestExtra = settings.integer("markup.min-extra-characters");
        boolean[] ignored = rows.extras(story);
        Set<String> open = new HashSet<>();
        page.extras().forEach(text -> open.add(WordGrams.spaced(text)));
        page.optional().forEach(text -> open.add(WordGrams.spaced(text)));
        // Further copies of a headline or caption are boilerplate.
        IntStream.range(0, story.length)
                .filter(i -> ignored[i] || (story[i] && !open.isEmpty()))
                .forEach(i -> open.remove(WordGrams.spaced(blocks.get(i))));
        for (int i = 0; i < story.length; i++) {
            boolean mayBeOpen = !open.isEmpty() && rows.length(i) >= shortestExtra;
            ignored[i] = !story[i] && (ignored[i] || (mayBeOpen && open.remove(WordGrams.spaced(blocks.get(i)))));
        }
        return ignored;
    }

    /** Weights blocks by length, relative to the story's, so that the loss follows the mean F1 over pages. */
    private void add(
            LabelledPage page, MarkupRows rows, boolean[] story, IntToDoubleFunction weight, IntPredicate keep) {
        int[] kept = IntStream.range(0, story.length).filter(keep).toArray();
        boolean[] labels = new boolean[kept.length];
        double total = settings.integer("markup.block.story-characters");
        for (int i = 0; i < kept.length; i++) {
            labels[i] = story[kept[i]];
            total += labels[i] ? rows.length(i) : 0;
        }
        double factor = settings.number("markup.block.factor");
        int max = settings.integer("markup.block.max-characters");
        int base = settings.integer("markup.block.base-characters");
        double[] weights = new double[kept.length];
        for (int i = 0; i < kept.length; i++) {
            weights[i] = weight.applyAsDouble(kept[i]) * factor * (Math.min(max, rows.length(i)) + base) / total;
        }
        blocks.add(page, page.site(), rows, labels, weights);
    }

    /** Fits a model to the selected pages; throws {@link TooFewRowsException} if they are from fewer than two sites. */
    public MarkupModel fit(Predicate<LabelledPage> selected, Map<String, String> manifest) {
        Map<String, String> entries = new TreeMap<>(manifest);
        entries.putAll(settings.only(List.of("seed", "markup")).manifest());
        return new PageModelFitter(settings, blocks, blocks.select(selected)).fit(entries);
    }
}

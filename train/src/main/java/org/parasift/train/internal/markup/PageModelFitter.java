package org.parasift.train.internal.markup;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.model.TextScores;
import org.parasift.classify.internal.parts.markup.BlockScores;
import org.parasift.classify.internal.parts.markup.MarkupModel;
import org.parasift.train.internal.fit.ColumnTable;
import org.parasift.train.internal.settings.Settings;

/**
 * Fits one markup model for web pages: the first stage, the wording score, the second stage and its calibration. Each
 * step learns from scores that the earlier steps gave to sites that they had not seen.
 */
final class PageModelFitter {
    private final Settings settings;
    private final BlockTraining<LabelledPage> blocks;
    private final List<TrainingPage<LabelledPage>> pages;
    private final Random random;
    private final FirstStage first;

    /** Whether there are enough sites to find doubtful pages and to calibrate. */
    private final boolean hasEnoughSites;

    private final Set<LabelledPage> doubtful = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Fits the first stage. Each real page must precede its synthetic variants. */
    PageModelFitter(Settings settings, BlockTraining<LabelledPage> blocks, List<TrainingPage<LabelledPage>> pages) {
        this.settings = settings;
        this.blocks = blocks;
        this.pages = pages;
        this.random = new Random(settings.seed());
        this.first = blocks.fitFirstStage(pages, random);
        this.hasEnoughSites = first.halves().size() >= settings.integer("markup.min-site-count");
    }

    /** Fits the remaining parts, and adds entries to the manifest. */
    MarkupModel fit(Map<String, String> manifest) {
        PageWording.Scores wording = screenPages().fit();
        List<ColumnTable> halves = List.of(secondStageTable(0, wording), secondStageTable(1, wording));
        Calibration.Platt curve = hasEnoughSites ? calibrate(halves, wording) : PageCalibration.IDENTITY;
        ColumnTable all = emptyTable(wording.all());
        halves.forEach(all::addAll);
        Trees second = PageCalibration.apply(curve, blocks.fitSecondStage(all), settings.number("markup.offset"));

        Map<String, String> entries = blocks.manifest(pages, manifest);
        entries.put("doubtful pages", String.valueOf(doubtful.size()));
        entries.put(
                "calibration",
                String.format(Locale.ROOT, "slope %.3f, intercept %.3f", curve.slope(), curve.intercept()));
        return MarkupModel.of(wording.all().weights(), first.mean(), second, entries);
    }

    /** Records which real pages are doubtful, and returns the training data of the wording score from the others. */
    private PageWording screenPages() {
        DoubtfulPages criterion = DoubtfulPages.of(settings);
        PageWording wording = new PageWording(settings);
        for (TrainingPage<LabelledPage> page : realPages()) {
            double[] scores = page.rows().score(first.without(page));
            if (hasEnoughSites && criterion.isDoubtful(page, scores)) {
                doubtful.add(page.source());
            } else {
                wording.add(page, scores, first.half(page));
            }
        }
        return wording;
    }

    private List<TrainingPage<LabelledPage>> realPages() {
        Set<LabelledPage> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<TrainingPage<LabelledPage>> real = new ArrayList<>();
        for (TrainingPage<LabelledPage> page : pages) {
            if (seen.add(page.source())) {
                real.add(page);
            }
        }
        return real;
    }

    private ColumnTable secondStageTable(int half, PageWording.Scores wording) {
        ColumnTable table = emptyTable(wording.all());
        for (TrainingPage<LabelledPage> page : pages) {
            if (first.half(page) == half && !doubtful.contains(page.source())) {
                blocks.sampleSecondStage(page, first.without(page), secondStageRows(page, wording), table, random);
            }
        }
        return table;
    }

    private ColumnTable emptyTable(TextScores wording) {
        TrainingPage<LabelledPage> any = pages.getFirst();
        return new ColumnTable(
                any.rows().secondStage(first.without(any), wording).columns());
    }

    private MarkupRows secondStageRows(TrainingPage<?> page, PageWording.Scores wording) {
        return page.rows().secondStage(first.without(page), wording.heldOut().get(first.half(page)));
    }

    /** Includes the doubtful pages: leaving out pages on which the model errs would make it overconfident. */
    private Calibration.Platt calibrate(List<ColumnTable> halves, PageWording.Scores wording) {
        if (halves.stream().anyMatch(table -> table.size() == 0)) {
            return PageCalibration.IDENTITY;
        }
        List<Trees> second = halves.stream().map(blocks::fitSecondStage).toList();
        PageCalibration calibration = new PageCalibration(settings.seed());
        for (TrainingPage<LabelledPage> page : pages) {
            double[] firstScores = page.rows().score(first.without(page));
            double[] scores = secondStageRows(page, wording).score(second.get(1 - first.half(page)));
            for (int i = 0; i < scores.length; i++) {
                if (BlockScores.isRescored(firstScores[i], page.rows().length(i))) {
                    calibration.add(scores[i], !page.story()[i], page.weights()[i]);
                }
            }
        }
        return calibration.fit();
    }
}

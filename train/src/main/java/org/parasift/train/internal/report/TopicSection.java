package org.parasift.train.internal.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.io.internal.numerals.NumberFormats;

/** The part of the cleaning report for checking the topic filter: a histogram and other thresholds. */
final class TopicSection {
    private static final int BINS = 100;
    private static final int BINS_PER_BAR = 2;
    private static final double GAP = 0.002;
    private static final List<String> ZONES = List.of("off", "unsure", "on");

    /** The alternative thresholds, as bin boundaries. */
    private static final List<Integer> THRESHOLDS = List.of(1, 2, 5, 10, 20, 30, 50, 70, 90);

    private final long[] bins = new long[BINS];

    /** The articles in each bin that the threshold decides: no option keeps them, and they have more than boilerplate. */
    private final long[] decided = new long[BINS];

    private long dropped;
    private long review;
    private long onTopic;
    private long exempt;
    private long excluded;
    private long notChecked;
    private long withoutText;

    void add(ReportedArticle article) {
        if (article.isDropped() && CleaningResult.of(article.cleaned()).isExcluded()) {
            excluded++;
            return;
        }
        Topic topic = article.topic();
        boolean hasStory = CleaningSummary.hasTextLeft(article.anyTopic());
        if (!hasStory && !article.isDropped()) {
            withoutText++;
            return;
        }
        if (topic.probability().isEmpty()) {
            notChecked++;
            return;
        }
        double probability = topic.probability().getAsDouble();
        int bin = bin(probability);
        bins[bin]++;
        if (article.isDropped()) {
            dropped++;
        } else if (CleaningResult.of(article.cleaned()).isRescued() || topic.status() == Topic.Status.OFF_TOPIC) {
            exempt++;
            return;
        } else if (topic.status() == Topic.Status.REVIEW) {
            review++;
        } else {
            onTopic++;
        }
        decided[bin] += hasStory ? 1 : 0;
    }

    /** Compares with the boundaries as the filter compares with a threshold, which multiplying by 100 does not. */
    private static int bin(double probability) {
        int bin = BINS - 1;
        while (bin > 0 && probability < (double) bin / BINS) {
            bin--;
        }
        return bin;
    }

    /** Returns the values of the chart, and those that the article lists share with it. */
    View view(TopicModel model, RerunCommand command) {
        return View.of("topicName", model.name())
                .and("reviewThreshold", NumberFormats.plain(model.review()))
                .and("topic", hasChart() ? Optional.of(chart(model, command)) : Optional.empty())
                .unlessZero("unchecked", hasChart() ? 0 : notChecked, "article")
                .and("thresholdOption", command.customThreshold() ? NumberFormats.plain(model.threshold()) : "");
    }

    /** A single article that passed the filter needs no histogram. */
    private boolean hasChart() {
        return dropped + review > 0 || Arrays.stream(bins).sum() > 1;
    }

    private View chart(TopicModel model, RerunCommand command) {
        return View.of("dropped", NumberFormats.grouped(dropped))
                .and("review", NumberFormats.grouped(review))
                .and("onTopic", NumberFormats.grouped(onTopic))
                .unlessZero("exempt", exempt)
                .unlessZero("excluded", excluded)
                .unlessZero("notChecked", notChecked)
                .unlessZero("withoutText", withoutText)
                .and("threshold", NumberFormats.plain(model.threshold()))
                .and("thresholdX", NumberFormats.percent(model.threshold()))
                .and("reviewBelow", model.review() > model.threshold() ? NumberFormats.plain(model.review()) : "")
                .and("reviewX", NumberFormats.percent(model.review()))
                .and("histogram", histogram(model))
                .and("thresholds", thresholds(model, command.customThreshold()));
    }

    /** Heights are square roots, so that the few articles near the threshold remain visible beside the peaks at 0 and 1. */
    private View histogram(TopicModel model) {
        long[] counts = IntStream.range(0, BINS / BINS_PER_BAR)
                .mapToLong(bar -> Arrays.stream(bins, bar * BINS_PER_BAR, (bar + 1) * BINS_PER_BAR)
                        .sum())
                .toArray();
        long max = Arrays.stream(counts).reduce(1, Math::max);
        double[] limits = {0, model.threshold(), Math.max(model.threshold(), model.review()), 1};
        List<View> bars = new ArrayList<>();
        for (int bar = 0; bar < counts.length; bar++) {
            double from = (double) bar / counts.length;
            double to = (bar + 1.0) / counts.length;
            String tip = NumberFormats.plain(from) + " to " + NumberFormats.plain(to) + ": "
                    + NumberFormats.count(counts[bar], "article");
            double height = Math.sqrt((double) counts[bar] / max);
            // A bar that contains a threshold changes colour there.
            for (int zone = 0; zone < ZONES.size(); zone++) {
                double left = Math.max(from, limits[zone]);
                double right = Math.min(to - GAP, limits[zone + 1]);
                if (left < right && height > 0) {
                    bars.add(View.of("x", NumberFormats.percent(left))
                            .and("width", NumberFormats.percent(right - left))
                            .and("y", NumberFormats.percent(1 - height))
                            .and("height", NumberFormats.percent(height))
                            .and("zone", ZONES.get(zone))
                            .and("tip", tip));
                }
            }
        }
        List<View> ticks = new ArrayList<>();
        for (long count = max; count > 0 && ticks.size() < 3; count /= 4) {
            ticks.add(View.of("y", NumberFormats.percent(1 - Math.sqrt((double) count / max)))
                    .and("count", NumberFormats.grouped(count)));
        }
        return View.of("bars", bars).and("ticks", ticks);
    }

    private List<View> thresholds(TopicModel model, boolean custom) {
        double current = model.threshold();
        long always = exempt + notChecked;
        TreeMap<Double, Long> kept = new TreeMap<>();
        for (int boundary : THRESHOLDS) {
            kept.put(
                    (double) boundary / BINS,
                    always + Arrays.stream(decided, boundary, BINS).sum());
        }
        if (model.review() > current) {
            kept.put(model.review(), always + onTopic);
        }
        long keptNow = always + review + onTopic;
        kept.put(current, keptNow);
        List<View> rows = new ArrayList<>();
        kept.forEach((threshold, count) -> rows.add(View.of("value", NumberFormats.plain(threshold))
                .and("current", threshold == current)
                .and("default", threshold == current && !custom)
                .and("kept", NumberFormats.grouped(count))
                .and("change", Phrases.change(count - keptNow))));
        return rows;
    }
}

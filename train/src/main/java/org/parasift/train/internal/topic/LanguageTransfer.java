package org.parasift.train.internal.topic;

import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.train.internal.settings.Settings;

/**
 * Measures how a subword model's log-odds in one language relate to those in another, from its scores for the same {@link
 * Passages} in both.
 *
 * <p>A language is not checked if the two sets of scores disagree, which shows in a low correlation or slope.
 *
 * @param offset the expected log-odds of a translation whose source has even odds
 * @param slope the standard deviation of the translations' scores, divided by that of the sources' scores
 * @param correlation Pearson's coefficient; NaN if either language's scores are all equal
 * @param scatter the standard deviation of the part of a translation's score that its source does not explain
 */
public record LanguageTransfer(double offset, double slope, double correlation, double scatter) {
    /**
     * Returns the languages of {@code topic.languages} to which a model transfers, each with the number to add to
     * its log-odds. That margin cancels the language's offset and allows for its scatter. The source language is not included,
     * and there is no result unless the table has passages in it.
     */
    public static SortedMap<String, Double> margins(RowWeights model, String source, Settings settings) {
        SortedMap<String, double[]> logits = new TreeMap<>();
        Passages.of(model.table())
                .forEach((language, passages) -> logits.put(
                        language, passages.stream().mapToDouble(model::logit).toArray()));
        SortedMap<String, Double> margins = new TreeMap<>();
        double[] original = logits.remove(source);
        if (original == null) {
            return margins;
        }
        List<String> wanted = settings.list("topic.languages");
        logits.forEach((language, translated) -> {
            LanguageTransfer transfer = of(original, translated);
            if (wanted.contains(language) && transfer.isReliable(settings)) {
                margins.put(
                        language,
                        settings.number("topic.transfer.scatter-weight") * transfer.scatter - transfer.offset);
            }
        });
        return margins;
    }

    /** Compares the log-odds of at least three passages with those of their translations. */
    static LanguageTransfer of(double[] original, double[] translated) {
        int n = original.length;
        double meanX = Arrays.stream(original).sum() / n;
        double meanY = Arrays.stream(translated).sum() / n;
        double xx = 0;
        double xy = 0;
        double yy = 0;
        for (int i = 0; i < n; i++) {
            double x = original[i] - meanX;
            double y = translated[i] - meanY;
            xx += x * x;
            xy += x * y;
            yy += y * y;
        }
        // Both scores are noisy, so the least-squares slope would be too flat.
        double slope = Math.sqrt(yy / xx);
        // Most passages are off-topic, so a slope above 1 would raise the offset, and with it the risk of a loss.
        double offset = meanY - Math.min(1, slope) * meanX;
        double scatter = Math.sqrt(Math.max(0, yy - xy * xy / xx) / (n - 2));
        return new LanguageTransfer(offset, slope, xy / Math.sqrt(xx * yy), scatter);
    }

    boolean isReliable(Settings settings) {
        return correlation >= settings.number("topic.transfer.correlation-threshold")
                && slope >= settings.number("topic.transfer.slope-threshold");
    }
}

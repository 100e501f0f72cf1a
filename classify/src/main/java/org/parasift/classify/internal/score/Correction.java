package org.parasift.classify.internal.score;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.parasift.classify.Reason;
import org.parasift.classify.internal.math.tree.TreeNodes;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.features.internal.recipe.TextTerms;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.KeyNames;

/**
 * Applies fine-tuning: the spam score becomes {@code scale * score + bias + weights · features}. Both spam scores of a
 * news model change by the same amount.
 *
 * @param dense whether the features include the flags of dense features
 */
public record Correction(double scale, double bias, LinearWeights weights, boolean dense) implements ScoreAdjustment {
    /** Bounds each contribution, which must fit the fixed-point format that keeps explanations exact. */
    private static final double LIMIT = 1000;

    /** Returns the score that is corrected: the greater of the first two. */
    public static double spamScore(double[] scores) {
        return scores.length == 1 ? scores[0] : Math.max(scores[0], scores[1]);
    }

    @Override
    public void adjust(ScoredParagraph paragraph) {
        FeatureBuffer features = paragraph.features;
        if (dense) {
            paragraph.extractor.extract(paragraph.page, paragraph.index, features);
        } else {
            paragraph.extractor.bags(paragraph.page, paragraph.index, features);
        }
        features.find(weights.table());
        paragraph.untuned = spamScore(paragraph.scores);
        add(baseChange(paragraph.untuned), paragraph.scores);
        for (int i = 0; i < features.size(); i++) {
            add(contribution(features, i), paragraph.scores);
        }
    }

    @Override
    public void explain(ScoredParagraph paragraph, int output, List<Reason> reasons) {
        if (output >= UnitScorer.TOPIC) {
            return;
        }
        FeatureBuffer features = paragraph.features;
        KeyNames names = new KeyNames();
        paragraph.extractor.extract(paragraph.page, paragraph.index, names);
        reasons.add(new Reason("fine-tuning", 1, baseChange(paragraph.untuned)));
        Map<String, Integer> ofWord = new HashMap<>();
        for (int i = 0; i < reasons.size(); i++) {
            if (reasons.get(i).feature().startsWith(TextTerms.WORD)) {
                ofWord.put(reasons.get(i).feature(), i);
            }
        }
        for (int i = 0; i < features.size(); i++) {
            double contribution = contribution(features, i);
            String name = names.name(features.key(i));
            Integer place = ofWord.get(name);
            if (place != null) {
                // A word has one term. All terms are in fixed point, so their sum stays exact.
                Reason untuned = reasons.get(place);
                reasons.set(place, new Reason(name, untuned.value(), untuned.contribution() + contribution));
            } else if (contribution != 0) {
                reasons.add(new Reason(name, features.value(i), contribution));
            }
        }
    }

    /** Returns what some features add to the score, without the scale and the bias. */
    public double change(FeatureBuffer features) {
        features.find(weights.table());
        double sum = 0;
        for (int i = 0; i < features.size(); i++) {
            sum += contribution(features, i);
        }
        return sum;
    }

    private static void add(double term, double[] scores) {
        scores[0] += term;
        if (scores.length > 1) {
            scores[1] += term;
        }
    }

    private double baseChange(double score) {
        return fixedPoint((scale - 1) * score + bias);
    }

    private double contribution(FeatureBuffer features, int i) {
        return fixedPoint((double) features.value(i) * weights.weight(features.row(i) - 1, 0));
    }

    private static double fixedPoint(double value) {
        return TreeNodes.rounded(Math.clamp(value, -LIMIT, LIMIT));
    }
}

package org.parasift.train.internal.finetune;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.topic.TopicCorrection;
import org.parasift.classify.internal.parts.topic.TopicCorrection.Example;
import org.parasift.classify.internal.parts.topic.TopicEvidence;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.classify.internal.parts.topic.TopicTerms;
import org.parasift.train.internal.finetune.TopicLabels.Labelled;
import org.parasift.train.internal.fit.LogisticRegression;
import org.parasift.train.internal.fit.SparseRow;
import org.parasift.train.internal.tuning.TopicSetting;

/**
 * Fits a {@link TopicCorrection}. Thread-safe.
 *
 * <p>The weights come from a logistic regression with the log-odds above the threshold as an {@linkplain
 * LogisticRegression#pinOffset offset}. They need not fit the examples, because the correction recognizes those, so their
 * regularization is chosen only for new articles. The bias is set by a bounded rule, because a sample of errors says little
 * about how common the topic is. Together, a small bias and weak weights lose fewer relevant articles than either alone.
 */
final class TopicCorrectionFit {
    private static final double COST = 10;

    /** Losing a relevant article is the worse error, so it costs more. */
    private static final double COST_OF_RELEVANT = 4 * COST;

    /**
     * Wrongly kept articles also lower the words of any news. Beyond this number, and one more for every {@link
     * #RELEVANT_PER_FURTHER} relevant articles that hold those words up, they share their cost.
     */
    private static final int AT_FULL_COST = 4;

    private static final double RELEVANT_PER_FURTHER = 10;

    /** The most that the bias subtracts. It has the effect of raising the built-in threshold from 0.25 to 0.35. */
    private static final double MAX_SHIFT = 0.5;

    /** The bias never has the effect of a threshold above these log-odds. */
    private static final double HIGHEST_THRESHOLD = -0.5;

    /** This many wrongly kept articles that the filter doubts give the full bias. */
    private static final double FOR_FULL_SHIFT = 20;

    /** The pseudo-examples of the offset dominate the gradient, so the usual tolerance would stop too early. */
    private static final double TOLERANCE = 1e-6;

    /** A title or other boilerplate can move an article by these log-odds, so a closer one needs its label stored. */
    private static final double SAFE_MARGIN = 2;

    /** An article that is these log-odds below the threshold is on another topic, and not a near miss. */
    private static final double CLEAR_MARGIN = 0.9;

    /** Bounds the log-odds of the thresholds 0 and 1. */
    private static final double LIMIT = 10;

    private static final int MAX_EXAMPLES = 2000;

    private final TopicCorrection earlier;
    private final double threshold;
    private final double thresholdLogit;
    private final double review;
    private final double maxShift;

    TopicCorrectionFit(ModelImpl base) {
        this.earlier = TopicSetting.correction(base);
        this.threshold = NewsModel.topicOf(base).map(TopicModel::threshold).orElse(0.0);
        this.thresholdLogit = Math.clamp(StrictMath.log(threshold / (1 - threshold)), -LIMIT, LIMIT);
        this.review = NewsModel.topicOf(base).map(TopicModel::review).orElse(0.0);
        // The log-odds of a user's own topic have another scale, on which a shift could lose many articles.
        boolean isBuiltIn = NewsModel.topicOf(base)
                        .filter(topic -> topic.name().equals("geopolitics"))
                        .isPresent()
                && base.manifest().keySet().stream().noneMatch(key -> key.endsWith("topic.name"));
        this.maxShift = isBuiltIn ? Math.clamp(HIGHEST_THRESHOLD - thresholdLogit, 0, MAX_SHIFT) : 0;
    }

    boolean keeps(double logit) {
        return Logistic.of(logit) >= threshold;
    }

    /** Returns whether the uncorrected filter clearly drops an article. A threshold above 0.5 counts as 0.5. */
    boolean isClearlyDropped(TopicEvidence article) {
        return article.logit() < Math.min(0, thresholdLogit) - CLEAR_MARGIN;
    }

    /**
     * Returns the articles that the filter checks, and the examples of the base model that they do not replace. Relevant
     * articles come first, so that a text with both labels is kept.
     */
    List<Example> examples(List<Labelled> articles) {
        List<Example> added = articles.stream()
                .flatMap(one -> one.evidence().map(evidence -> new Example(evidence, one.isRelevant())).stream())
                .sorted(Comparator.comparing(example -> !example.isRelevant()))
                .toList();
        if (earlier.isEmpty()) {
            return added;
        }
        TopicCorrection newer = TopicCorrection.of(added);
        Stream<Example> remaining = earlier.examples().stream()
                .filter(old -> newer.original(old.terms()).isEmpty());
        return Stream.concat(added.stream(), remaining).toList();
    }

    /** Fits the correction. It is empty if the filter is safely right on all examples, and has no weights if it is right. */
    TopicCorrection of(List<Example> examples) {
        if (examples.stream().allMatch(example -> margin(example) >= SAFE_MARGIN)) {
            return TopicCorrection.NONE;
        }
        TopicCorrection unweighted = TopicCorrection.of(hardest(examples));
        boolean isRight = examples.stream().allMatch(one -> keeps(one.evidence().logit()) == one.isRelevant());
        if (isRight) {
            return unweighted;
        }
        double bias = bias(unweighted.examples());
        return unweighted.withWeights(bias, weights(unweighted, bias));
    }

    /** Returns by how much an example is on the right side of the threshold. */
    private double margin(Example example) {
        return (example.isRelevant() ? 1 : -1) * (example.evidence().logit() - thresholdLogit);
    }

    private List<Example> hardest(List<Example> examples) {
        return examples.size() <= MAX_EXAMPLES
                ? examples
                : examples.stream()
                        .sorted(Comparator.comparingDouble(this::margin))
                        .limit(MAX_EXAMPLES)
                        .toList();
    }

    /** Errors on doubtful articles show that the threshold is too low for the corpus. Each lost article cancels one. */
    private double bias(List<Example> examples) {
        int errors = 0;
        for (Example example : examples) {
            double logit = example.evidence().logit();
            errors += !example.isRelevant() && keeps(logit) && Logistic.of(logit) < review ? 1 : 0;
            errors -= example.isRelevant() && !keeps(logit) ? 1 : 0;
        }
        return errors <= 0 ? 0 : -maxShift * Math.min(1, errors / FOR_FULL_SHIFT);
    }

    private double[] weights(TopicCorrection correction, double bias) {
        double cost = cost(correction.examples());
        int offset = correction.features();
        LogisticRegression regression = new LogisticRegression();
        regression.pinOffset(
                offset, LogisticRegression.FIRMLY + correction.examples().size());
        for (Example example : correction.examples()) {
            SparseRow features = new SparseRow();
            TopicTerms terms = example.terms();
            for (int i = 0; i < terms.size(); i++) {
                features.put(correction.feature(terms.key(i)), terms.value(i));
            }
            features.put(offset, example.evidence().logit() + bias - thresholdLogit);
            // A weight for the class would also apply to the pseudo-examples.
            int copies = example.isRelevant() ? (int) Math.round(COST_OF_RELEVANT / cost) : 1;
            regression.add(example.isRelevant(), features, copies);
        }
        return Arrays.copyOf(regression.fit(offset + 1, cost, TOLERANCE).weights(), offset);
    }

    private double cost(List<Example> examples) {
        long relevant = examples.stream().filter(Example::isRelevant).count();
        long wronglyKept = examples.stream()
                .filter(one -> !one.isRelevant() && keeps(one.evidence().logit()))
                .count();
        return COST * Math.min(1, (AT_FULL_COST + relevant / RELEVANT_PER_FURTHER) / Math.max(1, wronglyKept));
    }
}

package org.parasift.train.internal.metrics;

/** The fraction of successes among trials that are correlated within articles. */
final class Proportion {
    /** The latest article, with its trials and successes so far. */
    private int article = -1;

    private long ownTrials;
    private long ownSuccesses;

    private long trials;
    private long successes;

    /** The number of articles with a trial, with a success and with a failure. */
    private int articles;

    private int succeeding;
    private int failing;

    /** The sums over the articles of trials², successes² and trials times successes. */
    private long squaredTrials;

    private long squaredSuccesses;
    private long products;

    /** Adds a trial. Those of one article must follow each other. */
    void add(int ofArticle, boolean isSuccess) {
        if (ofArticle != article) {
            article = ofArticle;
            articles++;
            ownTrials = 0;
            ownSuccesses = 0;
        }
        if (isSuccess) {
            succeeding += ownSuccesses == 0 ? 1 : 0;
            squaredSuccesses += 2 * ownSuccesses + 1;
            products += ownTrials;
            ownSuccesses++;
            successes++;
        } else {
            failing += ownSuccesses == ownTrials ? 1 : 0;
        }
        squaredTrials += 2 * ownTrials + 1;
        products += ownSuccesses;
        ownTrials++;
        trials++;
    }

    double value() {
        return LabelCounts.ratio(successes, trials);
    }

    long trials() {
        return trials;
    }

    /** Returns the number of articles with a trial. */
    int articles() {
        return articles;
    }

    /** Returns the number of articles with a success, or of those with a failure if they are fewer. */
    int articlesWithRarerOutcome() {
        return Math.min(succeeding, failing);
    }

    /** Returns the variance relative to that of independent trials, or 1 if all trials have the same outcome. */
    double designEffect() {
        if (articlesWithRarerOutcome() == 0) {
            return 1;
        }
        double p = value();
        double squaredResiduals = squaredSuccesses - 2 * p * products + p * p * squaredTrials;
        return Math.max(0, squaredResiduals) / (trials * p * (1 - p));
    }

    /** Returns Wilson's 95% score interval for the effective sample size, the trials divided by the design effect. */
    Range wilson() {
        if (trials == 0) {
            return new Range(0, 1);
        }
        double p = value();
        double k = Range.Z * Range.Z * designEffect() / trials;
        return Range.around((p + k / 2) / (1 + k), Math.sqrt(k * p * (1 - p) + k * k / 4) / (1 + k))
                .clamped();
    }
}

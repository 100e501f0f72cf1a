package org.parasift.classify.internal.template;

/** The evidence on one recurring line: its counts, and its observations in any order. Not thread-safe. */
public final class Candidate {
    /** Sums are kept in fixed point, so that they do not depend on the order of the terms. */
    private static final double SCALE = 1 << 20;

    /** Bounds the log-odds of a score, so that no single observation dominates. */
    private static final double MAX_LOG_ODDS = 8;

    private final LineCounts counts;
    private String line = "";
    private long lineArticle = Long.MAX_VALUE;
    private int observations;
    private int otherLanguage;
    private int beforeProse;
    private int tableRows;
    private long logOdds;
    private long overlap;
    private long nameOverlap;

    Candidate(LineCounts counts) {
        this.counts = counts;
    }

    void observe(Observation seen) {
        observations++;
        otherLanguage += seen.otherLanguage() ? 1 : 0;
        beforeProse += seen.beforeProse() ? 1 : 0;
        tableRows += seen.tableRow() ? 1 : 0;
        logOdds += Math.round(SCALE * logOdds(seen.score()));
        overlap += Math.round(SCALE * seen.overlap());
        nameOverlap += Math.round(SCALE * seen.nameOverlap());
        if (observations == 1
                || seen.article() < lineArticle
                || (seen.article() == lineArticle && seen.line().compareTo(line) < 0)) {
            line = seen.line();
            lineArticle = seen.article();
        }
    }

    /** Converts a probability to bounded log-odds. */
    public static double logOdds(double probability) {
        return Math.max(-MAX_LOG_ODDS, Math.min(MAX_LOG_ODDS, StrictMath.log(probability / (1 - probability))));
    }

    /** Returns the counts. */
    public LineCounts counts() {
        return counts;
    }

    /** Returns an example of the line. */
    public String line() {
        return line;
    }

    /** Returns false only if the corpus changed between its two readings. */
    boolean isObserved() {
        return observations > 0;
    }

    /** Returns the mean log-odds of the observed scores. */
    public double meanLogOdds() {
        return logOdds / SCALE / observations;
    }

    /** Returns the mean {@link Observation#overlap}. */
    public double meanOverlap() {
        return overlap / SCALE / observations;
    }

    /** Returns the mean {@link Observation#nameOverlap}. */
    public double meanNameOverlap() {
        return nameOverlap / SCALE / observations;
    }

    /** Returns the fraction of the observations that are {@link Observation#beforeProse}. */
    public double fractionBeforeProse() {
        return (double) beforeProse / observations;
    }

    /** Returns the fraction of the observations that are a {@link Observation#tableRow}. */
    public double fractionInTable() {
        return (double) tableRows / observations;
    }

    /** Returns whether most observations are in a language whose words the model cannot read. */
    public boolean isOtherLanguage() {
        return 2 * otherLanguage > observations;
    }
}

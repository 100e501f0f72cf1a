package org.parasift.classify.internal.parts.template;

import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.parts.template.Observation.Place;

/** The evidence on one recurring line: its counts, and its observations in any order. Not thread-safe. */
final class Candidate {
    /** Sums are kept in fixed point, so that they do not depend on the order of the terms. */
    private static final double SCALE = 1 << 20;

    /** Bounds the log-odds of a score, so that no single observation dominates. */
    private static final double MAX_LOG_ODDS = 8;

    /** A headline has this many characters, and shares this fraction of its words with its story. */
    private static final int MIN_HEADLINE_CHARS = 30;

    private static final double MIN_HEADLINE_OVERLAP = 0.6;

    private static final Place[] PLACES = Place.values();

    private final LineCounts counts;
    private final Context certain = new Context();

    /** The story of a copy recurs too, so a line that seems to lie beyond it may not. */
    private final Context beyondCopies = new Context();

    private String line = "";
    private long lineArticle;
    private int observations;
    private int copies;
    private long logOdds;
    private double lowestScore = 1;
    private int figures;
    private boolean figuresVary;
    private boolean headline;

    /** How a line relates to the story, summed over observations. */
    private static final class Context {
        private final int[] places = new int[PLACES.length];
        private long overlap;
        private int observations;

        void add(Observation seen) {
            places[seen.place().ordinal()]++;
            overlap += Math.round(SCALE * seen.overlap());
            observations++;
        }
    }

    Candidate(LineCounts counts) {
        this.counts = counts;
    }

    void observe(Observation seen) {
        boolean first = observations++ == 0;
        boolean isBeyondStory = seen.place() == Place.CLOSING || seen.place() == Place.DETACHED;
        (seen.inCopy() && isBeyondStory ? beyondCopies : certain).add(seen);
        copies += seen.inCopy() ? 1 : 0;
        logOdds += Math.round(SCALE * logOdds(seen.score()));
        lowestScore = Math.min(lowestScore, seen.score());
        headline |= isHeadline(seen);
        int seenFigures = Figures.of(seen.line()).hashCode();
        figuresVary |= !first && seenFigures != figures;
        figures = seenFigures;
        if (first
                || seen.article() < lineArticle
                || (seen.article() == lineArticle && seen.line().compareTo(line) < 0)) {
            line = seen.line();
            lineArticle = seen.article();
        }
    }

    private static double logOdds(double probability) {
        return Math.clamp(StrictMath.log(probability / (1 - probability)), -MAX_LOG_ODDS, MAX_LOG_ODDS);
    }

    private static boolean isHeadline(Observation seen) {
        return seen.place() == Place.OPENING
                && seen.score() < 0.5
                && seen.overlap() >= MIN_HEADLINE_OVERLAP
                && seen.line().length() >= MIN_HEADLINE_CHARS;
    }

    LineCounts counts() {
        return counts;
    }

    /** Returns an example of the line. */
    String line() {
        return line;
    }

    /** Returns false only if the corpus changed between its two readings. */
    boolean isObserved() {
        return observations > 0;
    }

    /** Returns the typical spam probability, from the mean log-odds of the observations. */
    double score() {
        return Logistic.of(logOdds / SCALE / observations);
    }

    double lowestScore() {
        return lowestScore;
    }

    private Context context() {
        return certain.observations > 0 ? certain : beyondCopies;
    }

    /** Returns the mean {@link Observation#overlap}. */
    double overlap() {
        Context context = context();
        return context.overlap / SCALE / context.observations;
    }

    /** Returns the median place, or of two the one that is closer to the story. */
    Place place() {
        Context context = context();
        int closer = 0;
        for (Place place : PLACES) {
            closer += context.places[place.ordinal()];
            if (2 * closer >= context.observations) {
                return place;
            }
        }
        return Place.DETACHED;
    }

    /** Returns whether at least half of the observations are {@link Observation#inCopy}. */
    boolean isInCopies() {
        return 2 * copies >= observations;
    }

    /** Returns whether the observations differ in their {@link Figures}. */
    boolean figuresVary() {
        return figuresVary;
    }

    /** Returns whether the line is the headline of any observed article. */
    boolean isHeadline() {
        return headline;
    }
}

package org.parasift.train.internal.metrics;

/** A precision-recall curve: the number of hits and of other rows on each level of a {@link Ranking}. */
final class Curve {
    /** The other rows and then the hits of each level. */
    private final double[] totals;

    private final int levels;

    Curve(double[] totals) {
        this.totals = totals;
        this.levels = totals.length / 2;
    }

    private double others(int level) {
        return totals[2 * level];
    }

    private double hits(int level) {
        return totals[2 * level + 1];
    }

    /** Returns the number of hits on the first levels. */
    private double hitsAbove(int end) {
        double found = 0;
        for (int level = 0; level < end; level++) {
            found += hits(level);
        }
        return found;
    }

    /** Returns the mean precision at the hits, or NaN if there are none. */
    double averagePrecision() {
        double found = 0;
        double seen = 0;
        double sum = 0;
        for (int level = 0; level < levels; level++) {
            found += hits(level);
            seen += hits(level) + others(level);
            sum += hits(level) == 0 ? 0 : hits(level) * found / seen;
        }
        return sum / found;
    }

    /** Returns the highest recall with at most this many false positives, or 0 if there are no hits. */
    double recallLosing(double allowed) {
        double all = hitsAbove(levels);
        return all == 0 ? 0 : hitsAbove(levelsLosing(allowed)) / all;
    }

    /** Returns how many levels can be accepted with at most this many false positives. */
    int levelsLosing(double allowed) {
        double lost = 0;
        for (int level = 0; level < levels; level++) {
            lost += others(level);
            if (lost > allowed + 1e-9) {
                return level;
            }
        }
        return levels;
    }

    /**
     * Returns by how much the average precision falls without one row, in the order of the totals. It is 0 without its
     * only hit. Leaving out a row changes the precision on its own level and on all later ones.
     */
    double[] effects() {
        double all = hitsAbove(levels);
        double mean = averagePrecision();
        double found = all;
        double seen = 0;
        for (double total : totals) {
            seen += total;
        }
        double[] effects = new double[totals.length];
        // The changes of the summed precisions from this level on, without another row and without a hit.
        double gain = 0;
        double loss = 0;
        for (int level = levels - 1; level >= 0; level--) {
            double precision = found / seen;
            double withoutHit = seen == 1 ? 1 : (found - 1) / (seen - 1);
            gain += seen == 1 ? 0 : hits(level) * (found / (seen - 1) - precision);
            loss += hits(level) * (precision - withoutHit);
            effects[2 * level] = -gain / all;
            effects[2 * level + 1] = all == 1 ? mean : (loss + withoutHit - mean) / (all - 1);
            found -= hits(level);
            seen -= hits(level) + others(level);
        }
        return effects;
    }
}

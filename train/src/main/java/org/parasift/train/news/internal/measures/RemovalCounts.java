package org.parasift.train.news.internal.measures;

import java.util.List;

/** Counts the labelled lines and characters that a method removes and keeps. The counts may be weighted. */
public final class RemovalCounts {
    private double removedSpam;
    private double missedSpam;
    private double lostStory;
    private double keptStory;
    private double removedSpamChars;
    private double missedSpamChars;
    private double lostChars;
    private double keptChars;

    /** Sums counts, each multiplied by its weight. */
    public static RemovalCounts sum(List<RemovalCounts> parts, double[] weights) {
        RemovalCounts sum = new RemovalCounts();
        for (int i = 0; i < parts.size(); i++) {
            RemovalCounts part = parts.get(i);
            sum.removedSpam += weights[i] * part.removedSpam;
            sum.missedSpam += weights[i] * part.missedSpam;
            sum.lostStory += weights[i] * part.lostStory;
            sum.keptStory += weights[i] * part.keptStory;
            sum.removedSpamChars += weights[i] * part.removedSpamChars;
            sum.missedSpamChars += weights[i] * part.missedSpamChars;
            sum.lostChars += weights[i] * part.lostChars;
            sum.keptChars += weights[i] * part.keptChars;
        }
        return sum;
    }

    public void add(boolean spam, boolean removed, int length) {
        if (spam && removed) {
            removedSpam++;
            removedSpamChars += length;
        } else if (spam) {
            missedSpam++;
            missedSpamChars += length;
        } else if (removed) {
            lostStory++;
            lostChars += length;
        } else {
            keptStory++;
            keptChars += length;
        }
    }

    public long spam() {
        return Math.round(removedSpam + missedSpam);
    }

    public long missed() {
        return Math.round(missedSpam);
    }

    public long lost() {
        return Math.round(lostStory);
    }

    public double f1() {
        return ratio(2 * removedSpam, missedSpam + lostStory);
    }

    public double f1OfChars() {
        return ratio(2 * removedSpamChars, missedSpamChars + lostChars);
    }

    public double spamRemoved() {
        return ratio(removedSpam, missedSpam);
    }

    public double storyLinesKept() {
        return ratio(keptStory, lostStory);
    }

    public double storyCharsKept() {
        return ratio(keptChars, lostChars);
    }

    /** Returns 1 if nothing is wrong, even if there is nothing to get right. */
    private static double ratio(double right, double wrong) {
        return wrong == 0 ? 1 : right / (right + wrong);
    }
}

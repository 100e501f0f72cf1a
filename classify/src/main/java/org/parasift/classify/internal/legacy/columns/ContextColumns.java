package org.parasift.classify.internal.legacy.columns;

import java.util.List;
import java.util.stream.Stream;
import org.parasift.classify.internal.math.tree.UsedColumns;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.text.Buffers;

/**
 * Second-stage features that describe a paragraph's surroundings by the first-stage scores. Owned by one thread.
 *
 * <p>One is the fraction of spam in the text, which is about 80% in a whole page but 12% in a clean article. It is
 * estimated by expectation maximization (Saerens, Latinne and Decaestecker 2002), with a prior of {@value #PRIOR_LINES}
 * lines.
 */
public final class ContextColumns {
    /** The fraction of spam that the first stage expects. */
    private static final double USUAL_SHARE = 0.12;

    private static final int PRIOR_LINES = 20;
    private static final int MAX_STEPS = 30;
    private static final double STEADY = 1e-4;

    /** Prose is certainly story text if it is longer than this and unlikely to be spam. */
    private static final int PROSE_CHARS = 120;

    private static final double PROSE_SPAM = 0.3;

    /** The log-odds of a missing neighbour. */
    private static final float OUTSIDE = 6;

    /** The maximum distance that is distinguished. */
    private static final int FAR = 30;

    private static final int NEAR = 20;

    /** The number of leading columns that hold a paragraph's own first-stage scores. */
    public static final int OWN_SCORES = 4;

    public static final List<String> NAMES = Stream.of(
                    "site-spam foreign-prose first own-share mean share size",
                    "before-3 before-2 before-1 after-1 after-2 after-3",
                    "chars-before-1 chars-after-1 chars-before-2 chars-after-2",
                    "around-2 around-5 around-12 five-before five-after",
                    "place-in-story from-first-prose from-last-prose",
                    "prose-in-3-after prose-in-3-before prose-in-8-after prose-in-8-before to-prose-before to-prose-after",
                    "prose-share in-story in-story-before in-story-after not-in-story",
                    "same-shape same-shape-before same-shape-after")
            .flatMap(names -> Stream.of(names.split(" ", -1)))
            .map(name -> "context:" + name)
            .toList();

    private static final List<String> STORY_COLUMNS =
            List.of("context:in-story", "context:in-story-before", "context:in-story-after", "context:not-in-story");
    private static final List<String> SHAPE_COLUMNS =
            List.of("context:same-shape", "context:same-shape-before", "context:same-shape-after");

    private final UsedColumns used;
    private int size;
    private int outputs;
    private double[] scores = {};
    private float[] chars = {};
    private double[] first = {};
    private double[] odds = {};
    /** Prefix sums over the paragraphs. */
    private double[] spamBefore = {};

    private int[] proseBefore = {};
    private boolean[] isProse = {};
    private float[] inStory = {};
    private float[] notInStory = {};
    private float[] sameShape = {};
    private double share;
    private float meanLogOdds;
    private float shareLogOdds;
    private double proseShare;
    private int firstProse;
    private int lastProse;

    /** Creates the columns. The values of unused ones are undefined. */
    public ContextColumns(UsedColumns used) {
        this.used = used;
    }

    /**
     * Opens a text that an extractor has read. Each paragraph has {@code outputsEach} first-stage scores, starting with
     * those for boilerplate and unrelated text. The array is read until the next call.
     */
    public void open(AnalyzedPage page, double[] firstScores, int outputsEach) {
        scores = firstScores;
        outputs = outputsEach;
        size = page.paragraphs();
        first = Buffers.fit(first, size);
        odds = Buffers.fit(odds, size);
        chars = Buffers.fit(chars, size);
        spamBefore = Buffers.fit(spamBefore, size + 1);
        proseBefore = Buffers.fit(proseBefore, size + 1);
        isProse = Buffers.fit(isProse, size);
        inStory = Buffers.fit(inStory, size);
        notInStory = Buffers.fit(notInStory, size);
        sameShape = Buffers.fit(sameShape, size);
        double sum = 0;
        for (int p = 0; p < size; p++) {
            chars[p] = page.length(p);
            first[p] = Logistic.of(greatest(p));
            sum += first[p];
        }
        share = ownShare();
        meanLogOdds = (float) logOdds(sum / size);
        shareLogOdds = (float) logOdds(share);
        findProse();
        if (used.includeAny(STORY_COLUMNS)) {
            page.compareWithStory(isProse, inStory, notInStory);
        }
        if (used.includeAny(SHAPE_COLUMNS)) {
            page.countLinesOfOneShape(sameShape);
        }
    }

    private double greatest(int paragraph) {
        return Math.max(scores[paragraph * outputs], scores[paragraph * outputs + 1]);
    }

    private double ownShare() {
        double own = USUAL_SHARE;
        for (int step = 0; step < MAX_STEPS; step++) {
            double ratio = own / USUAL_SHARE * (1 - USUAL_SHARE) / (1 - own);
            double sum = PRIOR_LINES * USUAL_SHARE;
            for (int p = 0; p < size; p++) {
                sum += adjusted(p, ratio);
            }
            double next = sum / (PRIOR_LINES + size);
            boolean steady = Math.abs(next - own) < STEADY;
            own = next;
            if (steady) {
                break;
            }
        }
        return own;
    }

    /** Returns the spam probability after multiplying its odds by {@code ratio}. */
    private double adjusted(int paragraph, double ratio) {
        return first[paragraph] * ratio / (first[paragraph] * ratio + 1 - first[paragraph]);
    }

    private void findProse() {
        double ratio = share / USUAL_SHARE * (1 - USUAL_SHARE) / (1 - share);
        firstProse = -1;
        double all = 0;
        double prose = 0;
        for (int p = 0; p < size; p++) {
            double spam = adjusted(p, ratio);
            isProse[p] = chars[p] > PROSE_CHARS && spam < PROSE_SPAM;
            odds[p] = logOdds(spam);
            spamBefore[p + 1] = spamBefore[p] + spam;
            proseBefore[p + 1] = proseBefore[p] + (isProse[p] ? 1 : 0);
            all += chars[p];
            if (isProse[p]) {
                prose += chars[p];
                firstProse = firstProse < 0 ? p : firstProse;
                lastProse = p;
            }
        }
        if (firstProse < 0) {
            firstProse = 0;
            lastProse = size;
        }
        proseShare = prose / Math.max(1, all);
    }

    /** Writes a paragraph's values. */
    public void fill(int p, float[] into, int from) {
        int at = from;
        into[at++] = (float) scores[p * outputs];
        into[at++] = (float) scores[p * outputs + 1];
        into[at++] = (float) greatest(p);
        into[at++] = (float) odds[p];
        into[at++] = meanLogOdds;
        into[at++] = shareLogOdds;
        into[at++] = size;
        into[at++] = oddsOf(p - 3);
        into[at++] = oddsOf(p - 2);
        into[at++] = oddsOf(p - 1);
        into[at++] = oddsOf(p + 1);
        into[at++] = oddsOf(p + 2);
        into[at++] = oddsOf(p + 3);
        into[at++] = charsOf(p - 1);
        into[at++] = charsOf(p + 1);
        into[at++] = charsOf(p - 2);
        into[at++] = charsOf(p + 2);
        into[at++] = spam(p - 2, p + 3);
        into[at++] = spam(p - 5, p + 6);
        into[at++] = spam(p - 12, p + 13);
        into[at++] = spam(p - 5, p);
        into[at++] = spam(p + 1, p + 6);
        into[at++] = (float) (p - firstProse) / Math.max(1, lastProse - firstProse);
        into[at++] = Math.clamp(p - firstProse, -NEAR, NEAR);
        into[at++] = Math.clamp(p - lastProse, -NEAR, NEAR);
        into[at++] = prose(p + 1, p + 4);
        into[at++] = prose(p - 3, p);
        into[at++] = prose(p + 1, p + 9);
        into[at++] = prose(p - 8, p);
        into[at++] = distanceToProse(p, -1);
        into[at++] = distanceToProse(p, 1);
        into[at++] = (float) proseShare;
        into[at++] = inStory[p];
        into[at++] = p == 0 ? 0 : inStory[p - 1];
        into[at++] = p + 1 == size ? 0 : inStory[p + 1];
        into[at++] = notInStory[p];
        into[at++] = sameShape[p];
        into[at++] = p == 0 ? 0 : sameShape[p - 1];
        into[at] = p + 1 == size ? 0 : sameShape[p + 1];
    }

    private float oddsOf(int p) {
        return p < 0 || p >= size ? OUTSIDE : (float) odds[p];
    }

    private float charsOf(int p) {
        return p < 0 || p >= size ? 0 : chars[p];
    }

    /** Returns the distance to the nearest story prose in a direction, -1 or 1, up to {@link #FAR}. */
    private int distanceToProse(int p, int direction) {
        int distance = 1;
        while (distance < FAR && prose(p + direction * distance, p + direction * distance + 1) == 0) {
            distance++;
        }
        return distance;
    }

    /** Returns the mean spam probability in a range, clipped to the text. */
    private float spam(int from, int to) {
        int start = Math.max(0, from);
        int end = Math.min(size, to);
        return (float) ((spamBefore[end] - spamBefore[start]) / Math.max(1, end - start));
    }

    /** Counts the paragraphs in a range that are certainly story prose. */
    private int prose(int from, int to) {
        return proseBefore[Math.max(0, Math.min(size, to))] - proseBefore[Math.min(size, Math.max(0, from))];
    }

    private static double logOdds(double probability) {
        double inside = Math.min(Math.max(probability, 1e-5), 1 - 1e-5);
        return StrictMath.log(inside / (1 - inside));
    }
}

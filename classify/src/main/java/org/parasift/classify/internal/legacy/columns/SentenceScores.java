package org.parasift.classify.internal.legacy.columns;

import java.util.List;
import org.parasift.classify.internal.legacy.columns.SentenceScorer.Scores;
import org.parasift.classify.internal.text.SentenceEnds;

/** Scores each sentence of a paragraph, so that attached boilerplate does not hide a story sentence. Not thread-safe. */
public final class SentenceScores {
    /** The names of the columns that {@link #fill} writes. */
    static final List<String> NAMES = List.of(
            "line:sentences",
            "line:best-sentence",
            "line:best-sentence-page",
            "line:best-sentence-notice",
            "line:best-sentence-chars",
            "line:worst-sentence");

    /** The placeholder for the score of a missing sentence or neighbour. */
    static final float NONE = 12;

    private static final Scores MISSING = new Scores(NONE, NONE, NONE);
    private static final int SHORTEST = 12;
    private static final int PROSE = 60;
    private static final int MAX_SENTENCES = 24;

    private final SentenceScorer scorer;

    private String text = "";
    private int start;
    private int count;
    private Scores first = MISSING;
    private int firstLength;
    private float highestSpam;
    private float highestPage;
    private Scores best = MISSING;

    private int bestStart;
    private int bestEnd;

    SentenceScores(SentenceScorer scorer) {
        this.scorer = scorer;
    }

    /**
     * Scores a paragraph's sentences, or all of it as one unless {@code split}. The text starts at {@code textStart},
     * after any timestamp, and {@code whole} has the scores of the whole paragraph.
     */
    void open(String paragraph, int textStart, boolean split, Scores whole) {
        text = paragraph;
        start = textStart;
        count = 0;
        best = MISSING;
        bestStart = 0;
        bestEnd = 0;
        highestSpam = -NONE;
        highestPage = -NONE;
        int from = start;
        while (from < text.length() && count < MAX_SENTENCES) {
            int end = split ? SentenceEnds.next(text, from) : text.length();
            Scores scores = end - from < text.length() ? scorer.score(text.substring(from, end)) : whole;
            if (count++ == 0) {
                first = scores;
                firstLength = end - from;
            }
            if (end - from >= SHORTEST
                    && SentenceEnds.isTerminated(text, end)
                    && scores.boilerplate() < best.boilerplate()) {
                best = scores;
                bestStart = from;
                bestEnd = end;
            }
            highestSpam = Math.max(highestSpam, scores.spam());
            highestPage = Math.max(highestPage, scores.page());
            from = text.startsWith(" ", end) ? end + 1 : end;
        }
    }

    /** Writes the sentence count, the best sentence's scores and length, and the highest spam score. */
    void fill(float[] into, int from) {
        int at = from;
        into[at++] = count;
        into[at++] = best.spam();
        into[at++] = best.page();
        into[at++] = best.notice();
        into[at++] = bestEnd - bestStart;
        into[at] = highestSpam;
    }

    /** Returns the most story-like sentence if the paragraph also has boilerplate wording, or an empty string. */
    String storySentence() {
        float highest = Math.max(highestSpam, highestPage);
        boolean beforePrompt = highest >= SentenceScorer.PROMPT && bestStart == start;
        boolean isStory = beforePrompt ? best.isPossiblyStory() : best.isProbablyStory();
        // Biographies and appeals also have story-like sentences, but they open with one about the author or outlet.
        boolean opensAsNotice = !first.isPossiblyStory() && !opensWithShortPrompt();
        boolean isClear = highestSpam >= SentenceScorer.PROMPT && best.isClearlyStory();
        return bestIf(isStory && (!opensAsNotice || isClear), highest);
    }

    /** Returns the scores of the first sentence. */
    public Scores first() {
        return first;
    }

    /** Returns the scores of the most story-like sentence. */
    public Scores best() {
        return best;
    }

    /** Returns the highest spam score of any sentence. */
    public float highestSpam() {
        return highestSpam;
    }

    /** Returns whether the first sentence is a short, unmistakable prompt. */
    public boolean opensWithShortPrompt() {
        return first.spam() >= SentenceScorer.PROMPT && firstLength <= PROSE;
    }

    /** Returns the best sentence if it is story text in a paragraph whose {@code highest} score shows boilerplate, or an empty string. */
    public String bestIf(boolean isStory, float highest) {
        boolean mixed =
                isStory && (highest > 1 || start > 0) && (bestStart == start || text.charAt(bestEnd - 1) != '?');
        return mixed ? text.substring(bestStart, bestEnd) : "";
    }
}

package org.parasift.classify.internal.parts.safeguard;

/**
 * What the safeguards do to the log-odds that a paragraph is unrelated. They lower the score to a ceiling, unless that takes
 * more than the greatest penalty.
 *
 * @param kind why the paragraph is protected
 * @param minPenalty the least that is subtracted
 * @param maxPenalty the most that is subtracted, which may be infinite
 */
public record Protection(Kind kind, double minPenalty, double maxPenalty) {

    public static final Protection NONE = new Protection(Kind.NONE, 0, 0);

    /** How much of a change from fine-tuning only offsets a safeguard, unless that is for weak evidence. */
    public static final double MARGIN = 2.875;

    /** Just below even odds, which the default thresholds mark for review. */
    private static final double CEILING = -0.125;

    public enum Kind {
        NONE,

        /** Its words point to advertising or soft news, but not clearly. */
        WEAK_EVIDENCE,

        /** It is a quotation, a heading or the like, or its story is soft news too. */
        STORY_FORM,

        /** It is no clear advertisement, and its article is not about geopolitics. */
        OTHER_TOPIC,

        /** Only fine-tuning suspects it. */
        NO_EVIDENCE
    }

    /** Returns the log-odds that remain of a score. */
    public double applyTo(double score) {
        double ceiling = kind == Kind.OTHER_TOPIC ? CEILING - MARGIN : CEILING;
        return Math.max(score - maxPenalty, Math.min(score - minPenalty, ceiling));
    }

    /** Returns the score that fine-tuning increases. A protected paragraph goes only if it closely resembles labelled spam. */
    public double beforeIncrease(double protectedScore) {
        boolean isOutweighed = protectedScore > CEILING;
        return kind == Kind.NONE || kind == Kind.WEAK_EVIDENCE || isOutweighed
                ? protectedScore
                : Math.min(protectedScore, CEILING - MARGIN);
    }
}

package org.parasift.classify.internal.parts.safeguard;

/**
 * What a pass has found out about a {@link Suspect}.
 *
 * @param strength how clearly its words point to spam
 * @param isClearAdvertisement whether it is an advertisement even in a story on another topic
 * @param standsOut whether it differs from the other paragraphs
 * @param isMixed whether its line may also have story text
 * @param earlierInRun the number of suspects directly before it
 */
public record Reading(
        Strength strength, boolean isClearAdvertisement, boolean standsOut, boolean isMixed, int earlierInRun) {

    /** How clearly the words of a paragraph point to spam. */
    public enum Strength {
        /** Only fine-tuning suspects the paragraph. */
        NONE,
        WEAK,
        CLEAR
    }

    /** Returns the reading of a pass that does not doubt its own evidence. */
    static Reading clear(boolean isMixed) {
        return new Reading(Strength.CLEAR, false, true, isMixed, 0);
    }
}

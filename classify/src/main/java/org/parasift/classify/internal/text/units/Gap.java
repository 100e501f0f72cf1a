package org.parasift.classify.internal.text.units;

/**
 * The scores of a gap between two words, as log-odds.
 *
 * @param lineBreak that a paragraph ends here
 * @param opens that a paragraph of boilerplate follows
 * @param closes that a paragraph of boilerplate ends here
 */
public record Gap(float lineBreak, float opens, float closes) {
    /** A real or literal line break, or either end of the text. Trees can tell its scores from all real ones. */
    public static final Gap LINE_END = new Gap(20, -20, -20);

    /** The neutral element of {@link #max}. */
    public static final Gap NONE = new Gap(-20, -20, -20);

    /** Returns the greater of each score. */
    public Gap max(Gap other) {
        return new Gap(
                Math.max(lineBreak, other.lineBreak), Math.max(opens, other.opens), Math.max(closes, other.closes));
    }
}

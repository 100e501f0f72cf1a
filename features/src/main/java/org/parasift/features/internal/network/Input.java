package org.parasift.features.internal.network;

import java.util.Locale;

/** The numbers that describe a unit. All are bounded, and most lie between 0 and 1. Stored models depend on their order. */
public enum Input {
    SHAPE_LENGTH,
    SHAPE_WORDS,
    SHAPE_CAPITALIZED,
    SHAPE_UPPER_CASE,
    SHAPE_PUNCTUATION,
    SHAPE_NUMBERS,
    SHAPE_ENDS_SENTENCE,
    SHAPE_SENTENCES,
    SHAPE_QUOTES,
    SHAPE_COMMAS,
    SHAPE_WITHOUT_CASE,

    LAYOUT_OTHER_LANGUAGE,
    /** The amount of prose in the whole text, which may extend beyond the encoded units. */
    LAYOUT_PROSE,
    LAYOUT_ONLY_LINKS,
    LAYOUT_HEADLINE,
    LAYOUT_SUBHEADING,
    LAYOUT_TABLE,
    LAYOUT_FLATTENED,
    LAYOUT_ATTACHED,
    LAYOUT_CONTINUES_LINE,
    LAYOUT_LINE_CONTINUES,
    LAYOUT_CONTINUES_SENTENCE,

    POSITION_INDEX,
    POSITION_OFFSET,
    POSITION_NEAR_START,
    POSITION_NEAR_END,
    POSITION_UNITS,
    POSITION_PROSE_BEFORE,
    POSITION_PROSE_AFTER,

    REPETITION_EQUAL_BEFORE,
    REPETITION_EQUAL,
    REPETITION_TRIGRAMS_BEFORE,

    // Fractions of the unit's words, weighted by their vectors, that also occur in other units.
    COHESION_ANYWHERE,
    COHESION_IN_PROSE,
    COHESION_OFTEN_IN_PROSE,
    COHESION_BEFORE,
    COHESION_PREVIOUS,
    COHESION_NEXT,
    COHESION_DISTANT,
    COHESION_DISTANT_BEFORE,
    COHESION_DISTANT_AFTER,
    COHESION_OPENING,
    COHESION_EVIDENCE,
    COHESION_SHARED_NAMES,
    COHESION_OWN_NAMES,
    COHESION_DISTANT_NAMES,
    COHESION_LOCAL_NAMES,

    // Cosines between the unit's pretrained vector and those of other units.
    MEANING_REST,
    MEANING_DISTANT,
    MEANING_DISTANT_ABOVE_MEDIAN,
    MEANING_BEFORE,
    MEANING_AFTER,
    MEANING_OPENING,
    MEANING_FIRST,
    MEANING_PREVIOUS,
    MEANING_NEXT,
    MEANING_NEAREST;

    /** The number of inputs. */
    public static final int COUNT = values().length;

    /** Returns the first word of the name, such as {@code shape}. */
    public String family() {
        return name().substring(0, name().indexOf('_')).toLowerCase(Locale.ROOT);
    }
}

package org.parasift.builder.network;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.score.Output;
import org.parasift.features.internal.network.EncodedUnit;

/** One encoded window of a training text. */
record Sample(String site, Source source, List<Unit> units) {
    /** Where the labels come from. */
    enum Source {
        /** A labelled article that was not selected for its content, with its true lines. */
        DRAWN,
        /** Any other labelled article or page, with its true lines. */
        SELECTED,
        /** A drawn article on one line. */
        DRAWN_FLATTENED,
        /** A labelled article in any other layout, or a generated text. */
        DERIVED,
        /** A generated text whose boilerplate seems to fit the story, so that its wording must identify it. */
        NOTICES,
        /** A generated text that trains only after the last epoch. */
        CORRECTION,
        /** A generated text that trains only in the epochs, because a correction contradicts it. */
        OVERRULED,
        /** The ground truth of a page, whose conventions differ from the label guide. */
        GROUND_TRUTH,
        /** The same for a page whose lines a scraper has merged, of which there is no other real example. */
        MERGED_GROUND_TRUTH;

        /** Returns whether every epoch uses these samples. */
        boolean isReal() {
            return this == DRAWN || this == SELECTED;
        }

        boolean isGroundTruth() {
            return this == GROUND_TRUTH || this == MERGED_GROUND_TRUTH;
        }
    }

    /**
     * A unit with its targets.
     *
     * @param spam the target probability of spam
     * @param weight 0 if the unit is only context
     * @param kind the kind of boilerplate, if it is known
     * @param story its number of story characters
     */
    record Unit(
            EncodedUnit inputs,
            float spam,
            float weight,
            @Nullable Output kind,
            int story) {}
}

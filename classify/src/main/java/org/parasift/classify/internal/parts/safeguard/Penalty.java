package org.parasift.classify.internal.parts.safeguard;

import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.parts.safeguard.Protection.Kind;
import org.parasift.classify.internal.parts.settings.PassSetting;
import org.parasift.classify.internal.parts.settings.PassSettings;

/**
 * What a {@link Safeguard} may subtract from the log-odds of spam.
 *
 * @param setting holds the amount, or is null if there is no limit
 */
record Penalty(Combination combination, Kind kind, @Nullable PassSetting setting) {

    /** How a penalty combines with those of the other safeguards that apply. */
    enum Combination {
        /** It replaces them. The first such row of the table counts. */
        OVERRIDING,

        /** The same, and it is subtracted in full. A ceiling would give all protected paragraphs the same probability. */
        EXACT,

        /** Only the greatest counts. */
        GREATEST,

        /** It is added to the greatest. */
        ADDED
    }

    static Penalty unlimited(Kind kind) {
        return new Penalty(Combination.OVERRIDING, kind, null);
    }

    static Penalty exactly(PassSetting setting) {
        return new Penalty(Combination.EXACT, Kind.STORY_FORM, setting);
    }

    static Penalty upTo(PassSetting setting) {
        return new Penalty(Combination.GREATEST, Kind.STORY_FORM, setting);
    }

    /** Returns a penalty like {@link #upTo}, which fine-tuning overcomes more easily. */
    static Penalty weak(PassSetting setting) {
        return new Penalty(Combination.GREATEST, Kind.WEAK_EVIDENCE, setting);
    }

    static Penalty added(PassSetting setting) {
        return new Penalty(Combination.ADDED, Kind.STORY_FORM, setting);
    }

    double amount(PassSettings settings) {
        return setting == null ? Double.POSITIVE_INFINITY : settings.get(setting);
    }
}

package org.parasift.classify.internal.parts.unrelated;

import org.parasift.classify.internal.parts.safeguard.Guarded;
import org.parasift.classify.internal.parts.safeguard.Reading;
import org.parasift.classify.internal.parts.safeguard.Reading.Strength;
import org.parasift.classify.internal.parts.settings.PassSetting;
import org.parasift.classify.internal.parts.settings.PassSettings;

/** Describes the suspects of {@code UnrelatedPass} in the terms that the safeguards read. */
final class Readings {
    private Readings() {}

    /** Describes a paragraph that fits its story poorly, given what it reads like. */
    static Reading of(StoryInputs.Suspect found, Content content, boolean knowsLanguage, PassSettings settings) {
        Inputs inputs = found.inputs();
        double advertisement = inputs.get(Evidence.ADVERTISEMENT);
        boolean hasClearWords = inputs.get(Evidence.SOFT_NEWS) >= settings.get(PassSetting.CLEAR_SOFT_NEWS)
                || advertisement >= settings.get(PassSetting.CLEAR_ADVERTISEMENT);
        Strength ifSuspected = hasClearWords ? Strength.CLEAR : Strength.WEAK;
        return new Reading(
                knowsLanguage && found.readsSoft() ? ifSuspected : Strength.NONE,
                content == Content.ADVERTISEMENT && advertisement > settings.get(PassSetting.OTHER_TOPIC_ADVERTISEMENT),
                found.standsOut(),
                false,
                0);
    }

    /** Describes a paragraph that is worded like a pitch, given whether it also has a sentence of the story. */
    static Reading of(StoryPitches.Suspect found, boolean isMixed) {
        Strength strength = found.readsLikePitch() ? Strength.CLEAR : Strength.NONE;
        return new Reading(strength, false, true, isMixed, found.position() - found.firstOfRun());
    }

    /** Selects the safeguards for a paragraph that fits its story poorly, given what it reads like. */
    static Guarded guarded(Content content) {
        return switch (content) {
            case ADVERTISEMENT -> Guarded.AD;
            case NOTICE -> Guarded.NOTICE;
            case SOFT_NEWS, INSERTION -> Guarded.SOFT;
        };
    }
}

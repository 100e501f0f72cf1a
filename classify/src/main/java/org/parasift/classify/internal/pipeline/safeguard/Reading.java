package org.parasift.classify.internal.pipeline.safeguard;

import org.parasift.classify.internal.parts.settings.PassSetting;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.parts.unrelated.Content;
import org.parasift.classify.internal.parts.unrelated.Evidence;
import org.parasift.classify.internal.parts.unrelated.Inputs;
import org.parasift.classify.internal.parts.unrelated.StoryInputs;
import org.parasift.classify.internal.parts.unrelated.StoryPitches;

/**
 * What a pass has found out about a {@link Suspect}.
 *
 * @param strength how clearly its words point to spam
 * @param isClearAdvertisement whether it is an advertisement even in a story on another topic
 * @param standsOut whether it differs from the other paragraphs
 * @param isMixed whether its line may also have story text
 * @param earlierInRun the number of suspects directly before it
 */
record Reading(Strength strength, boolean isClearAdvertisement, boolean standsOut, boolean isMixed, int earlierInRun) {

    enum Strength {
        /** Only fine-tuning suspects the paragraph. */
        NONE,
        WEAK,
        CLEAR
    }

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

    static Reading of(StoryPitches.Suspect found, boolean isMixed) {
        Strength strength = found.readsLikePitch() ? Strength.CLEAR : Strength.NONE;
        return new Reading(strength, false, true, isMixed, found.position() - found.firstOfRun());
    }

    /** Returns the reading of a pass that does not doubt its own evidence. */
    static Reading clear(boolean isMixed) {
        return new Reading(Strength.CLEAR, false, true, isMixed, 0);
    }
}

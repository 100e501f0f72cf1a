package org.parasift.classify.internal.pipeline.pass;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.parasift.classify.internal.parts.settings.PassSetting;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.parts.unrelated.Content;
import org.parasift.classify.internal.parts.unrelated.Evidence;
import org.parasift.classify.internal.parts.unrelated.Inputs;
import org.parasift.classify.internal.parts.unrelated.StoryInputs;
import org.parasift.classify.internal.parts.unrelated.StoryPitches;
import org.parasift.classify.internal.pipeline.score.Protection;

/**
 * Finds the reasons why a paragraph of one story may belong there although it reads like a pitch or soft news.
 *
 * @param isSetApart tests whether markup sets the paragraph at a position in the story apart
 * @param isPitch tests the wording of a text
 * @param isGeopolitics whether the story is about geopolitics, or the model treats all stories alike
 */
record Safeguards(
        PassSettings settings,
        StoryForm form,
        IntPredicate isSetApart,
        Predicate<String> isPitch,
        boolean isGeopolitics) {

    /** Returns the protection of the strongest safeguard that applies. */
    Protection of(StoryInputs.Suspect suspect, Content content, boolean knowsLanguage) {
        if (!knowsLanguage || !suspect.readsSoft()) {
            return protection(Protection.Kind.NO_EVIDENCE, Double.POSITIVE_INFINITY);
        }
        if (!isGeopolitics && !isClearAdvertisement(suspect, content)) {
            return protection(Protection.Kind.OTHER_TOPIC, Double.POSITIVE_INFINITY);
        }
        double forForm = Math.max(
                forAnyContent(suspect, content),
                content == Content.ADVERTISEMENT ? 0 : forSoftNews(suspect.position()));
        double forWords = penalty(PassSetting.WEAK_WORDS, !hasClearWords(suspect.inputs()));
        if (forForm > 0) {
            return protection(Protection.Kind.STORY_FORM, Math.max(forForm, forWords));
        }
        return forWords > 0 ? protection(Protection.Kind.WEAK_EVIDENCE, forWords) : Protection.NONE;
    }

    /** Returns the same for a pitch, which neither fitting the story nor a round-up or live blog excuses. */
    Protection of(StoryPitches.Suspect suspect, boolean isMixed) {
        if (!suspect.readsLikePitch()) {
            return protection(Protection.Kind.NO_EVIDENCE, Double.POSITIVE_INFINITY);
        }
        boolean hasStory = isMixed || form.continuesSentence(suspect.position());
        double forForm = greatest(
                forPlace(suspect.position()),
                penalty(PassSetting.INTRODUCED, form.isIntroduced(suspect.firstOfRun())),
                penalty(PassSetting.PITCH_MIXED, hasStory));
        boolean mayAddressReader = !isGeopolitics || form.continuesAddress(suspect.position(), isPitch);
        double penalty = forForm + penalty(PassSetting.PITCH_OTHER_TOPIC, mayAddressReader);
        return penalty > 0 ? protection(Protection.Kind.STORY_FORM, penalty) : Protection.NONE;
    }

    private boolean isClearAdvertisement(StoryInputs.Suspect suspect, Content content) {
        return content == Content.ADVERTISEMENT
                && suspect.inputs().get(Evidence.ADVERTISEMENT) > settings.get(PassSetting.OTHER_TOPIC_ADVERTISEMENT);
    }

    /** A poor fit alone says little, because a columnist's aside or figure of speech shares no word with its story. */
    private boolean hasClearWords(Inputs inputs) {
        return inputs.get(Evidence.SOFT_NEWS) >= settings.get(PassSetting.CLEAR_SOFT_NEWS)
                || inputs.get(Evidence.ADVERTISEMENT) >= settings.get(PassSetting.CLEAR_ADVERTISEMENT);
    }

    private double forAnyContent(StoryInputs.Suspect suspect, Content content) {
        return greatest(
                penalty(PassSetting.OTHER_TOPIC, !isGeopolitics),
                penalty(PassSetting.SOFT_STORY, !suspect.standsOut()),
                penalty(PassSetting.NOTICE, content == Content.NOTICE),
                penalty(
                        PassSetting.PITCH_OTHER_TOPIC,
                        content != Content.SOFT_NEWS && form.continuesAddress(suspect.position(), isPitch)),
                forPlace(suspect.position()));
    }

    private double forPlace(int position) {
        return greatest(
                penalty(PassSetting.MARKUP, isSetApart.test(position)),
                penalty(PassSetting.HEADING, form.isHeading(position)),
                penalty(PassSetting.QUOTATION, form.isQuotation(position)),
                penalty(PassSetting.QUOTED_NAME, form.startsWithQuotedName(position)),
                penalty(PassSetting.INTRODUCED, form.isIntroduced(position)),
                penalty(PassSetting.ANSWER, form.isAnswer(position)));
    }

    private double forSoftNews(int position) {
        StoryForm.Entries entries = form.entries();
        return greatest(
                penalty(PassSetting.ROUND_UP, entries.hasRoundUpTitle()),
                penalty(PassSetting.THIS_WEEK, entries.hasWeekInTitle()),
                penalty(PassSetting.LIVE_BLOG, entries.isLiveBlog()),
                penalty(PassSetting.SECTIONS, entries.hasSections()),
                penalty(PassSetting.OWN_SECTION, form.isInSoftSection(position)),
                penalty(PassSetting.SOFT_HEADLINE, form.hasSoftHeadline()),
                penalty(PassSetting.BULLET, form.hasBullet(position)),
                penalty(PassSetting.BELOW_HEADING, form.followsHeading(position)));
    }

    private double penalty(PassSetting safeguard, boolean applies) {
        return applies ? settings.get(safeguard) : 0;
    }

    private static double greatest(double... penalties) {
        return Arrays.stream(penalties).max().orElseThrow();
    }

    private Protection protection(Protection.Kind kind, double maxPenalty) {
        return new Protection(kind, settings.get(PassSetting.MIN_PENALTY), maxPenalty);
    }
}

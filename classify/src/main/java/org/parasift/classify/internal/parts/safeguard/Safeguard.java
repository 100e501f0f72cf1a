package org.parasift.classify.internal.parts.safeguard;

import static org.parasift.classify.internal.parts.safeguard.Guarded.AD;
import static org.parasift.classify.internal.parts.safeguard.Guarded.ENDING;
import static org.parasift.classify.internal.parts.safeguard.Guarded.INSERTED;
import static org.parasift.classify.internal.parts.safeguard.Guarded.NOTICE;
import static org.parasift.classify.internal.parts.safeguard.Guarded.PITCH;
import static org.parasift.classify.internal.parts.safeguard.Guarded.SINGLE;
import static org.parasift.classify.internal.parts.safeguard.Guarded.SOFT;
import static org.parasift.classify.internal.parts.safeguard.Penalty.added;
import static org.parasift.classify.internal.parts.safeguard.Penalty.exactly;
import static org.parasift.classify.internal.parts.safeguard.Penalty.unlimited;
import static org.parasift.classify.internal.parts.safeguard.Penalty.upTo;
import static org.parasift.classify.internal.parts.safeguard.Penalty.weak;

import java.util.List;
import java.util.function.Predicate;
import org.parasift.classify.internal.parts.safeguard.Protection.Kind;
import org.parasift.classify.internal.parts.settings.PassSetting;

/**
 * The table of safeguards: the reasons why a paragraph may belong to its story although it scores as spam. A row has a name, a
 * condition on the {@link Suspect}, a {@link Penalty} for its log-odds, and the {@linkplain Guarded passes that it guards}.
 *
 * <p>These safeguards change no score of a pass, so they are passes or decisions of their own:
 *
 * <ul>
 *   <li>{@code ShortItemPass} keeps a headline, flash or post for review, if only the network would empty it.
 *   <li>{@code CaptionPass} keeps a caption that repeats the description of its image.
 *   <li>{@code ForeignParagraphPass} keeps a quotation in another language for review.
 *   <li>{@code DecisionPass} keeps a unit for review if its words are unknown, or its markup is clearly that of a story.
 * </ul>
 */
@SuppressWarnings("ImmutableEnumChecker") // the conditions have no state, and the lists are unmodifiable
enum Safeguard {
    // The scores say too little.
    NO_EVIDENCE(Suspect::lacksEvidence, unlimited(Kind.NO_EVIDENCE), SOFT, NOTICE, AD, PITCH),
    OTHER_TOPIC(Suspect::mayBeNewsOnOtherTopic, unlimited(Kind.OTHER_TOPIC), SOFT, NOTICE, AD),
    WEAK_WORDS(Suspect::hasWeakWords, weak(PassSetting.WEAK_WORDS), SOFT, NOTICE, AD),
    SOFT_STORY(Suspect::resemblesItsStory, upTo(PassSetting.SOFT_STORY), SOFT, NOTICE, AD),
    OTHER_TOPIC_AD(Suspect::isInStoryOnOtherTopic, upTo(PassSetting.OTHER_TOPIC), AD),
    ANY_NOTICE(suspect -> true, upTo(PassSetting.NOTICE), NOTICE),

    // The paragraph is not the author's running text.
    MARKUP(Suspect::isSetApart, upTo(PassSetting.MARKUP), SOFT, NOTICE, AD, PITCH, INSERTED, ENDING),
    HEADING(Suspect::isHeading, upTo(PassSetting.HEADING), SOFT, NOTICE, AD, PITCH, INSERTED),
    QUOTATION(Suspect::isQuotation, upTo(PassSetting.QUOTATION), SOFT, NOTICE, AD, PITCH),
    QUOTED_NAME(Suspect::startsWithQuotedName, upTo(PassSetting.QUOTED_NAME), SOFT, NOTICE, AD, PITCH),
    INTRODUCED(Suspect::isIntroduced, upTo(PassSetting.INTRODUCED), SOFT, NOTICE, AD, PITCH),
    QUOTED_MESSAGE(Suspect::isInIntroducedRun, upTo(PassSetting.INTRODUCED), PITCH),
    ANSWER(Suspect::isAnswer, upTo(PassSetting.ANSWER), SOFT, NOTICE, AD, PITCH),

    // Story text would go with it.
    MIXED_LINE(Suspect::sharesLineWithStory, upTo(PassSetting.PITCH_MIXED), PITCH, ENDING),
    WRAPPED_LINE(Suspect::continuesSentence, upTo(PassSetting.PITCH_MIXED), PITCH),

    // The story itself addresses the reader.
    CALL_TO_ACT(Suspect::continuesAddress, upTo(PassSetting.PITCH_OTHER_TOPIC), NOTICE, AD),
    SPEECH_OR_ADVICE(Suspect::mayAddressReader, added(PassSetting.PITCH_OTHER_TOPIC), PITCH),
    REPORTED_APPEAL(Suspect::isReportedAppeal, exactly(PassSetting.PITCH_ANY_TOPIC), SINGLE),

    // The story changes its topic on purpose, which excuses no advertisement.
    ROUND_UP(Suspect::isInRoundUp, upTo(PassSetting.ROUND_UP), SOFT, NOTICE, INSERTED),
    THIS_WEEK(Suspect::isUnderWeeklyTitle, upTo(PassSetting.THIS_WEEK), SOFT, NOTICE),
    LIVE_BLOG(Suspect::isInLiveBlog, upTo(PassSetting.LIVE_BLOG), SOFT, NOTICE, INSERTED),
    SECTIONS(Suspect::isInStoryWithSections, upTo(PassSetting.SECTIONS), SOFT, NOTICE),
    OWN_SECTION(Suspect::isInSoftSection, upTo(PassSetting.OWN_SECTION), SOFT, NOTICE),
    SUBHEADINGS(Suspect::isInStoryWithSubheadings, upTo(PassSetting.OWN_SECTION), INSERTED),
    SOFT_HEADLINE(Suspect::isUnderSoftHeadline, upTo(PassSetting.SOFT_HEADLINE), SOFT, NOTICE),
    BULLET(Suspect::hasBullet, upTo(PassSetting.BULLET), SOFT, NOTICE, INSERTED, ENDING),
    BELOW_HEADING(Suspect::followsHeading, upTo(PassSetting.BELOW_HEADING), SOFT, NOTICE);

    private final Predicate<Suspect> condition;
    private final Penalty penalty;
    private final List<Guarded> guarded;

    Safeguard(Predicate<Suspect> condition, Penalty penalty, Guarded... guarded) {
        this.condition = condition;
        this.penalty = penalty;
        this.guarded = List.of(guarded);
    }

    /** Returns whether this safeguard guards a pass, and its condition holds. */
    boolean protects(Suspect suspect, Guarded pass) {
        return guarded.contains(pass) && condition.test(suspect);
    }

    Penalty penalty() {
        return penalty;
    }
}

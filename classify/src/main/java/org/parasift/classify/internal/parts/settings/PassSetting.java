package org.parasift.classify.internal.parts.settings;

/**
 * A hand-set number of the passes after the network. A model that does not store one gets its default, with which the
 * passes give the results of format 8. Stored models depend on the keys and the defaults; {@code built-in.properties}
 * explains each key.
 */
public enum PassSetting {
    /** The spam probability from which the second reading of the topic leaves a unit out. At 1, there is none. */
    TOPIC_SPAM("topic.spam-probability", 1),
    TOPIC_STORY_LENGTH("topic.story-characters", 0),
    TOPIC_CLEAR("topic.clear-probability", 0),
    TOPIC_LONG_TEXT("topic.long-characters", 0),
    TOPIC_LONG_MIN("topic.long-min-probability", 0),
    TOPIC_LONG_MAX("topic.long-max-probability", 0),
    TOPIC_SINGLE_BONUS("topic.single-bonus", 0),
    TOPIC_ENGLISH_SINGLE_BONUS("topic.english-single-bonus", 0),

    /** The length from which a headline's copy after a bullet is dropped. By default, none is. */
    BULLETED_HEADLINE("repeat.bulleted-headline-characters"),

    /** A copy of the line above is dropped unless it is among this many lines that are not prose. At 0, only a long copy is. */
    TABLE_LINES("repeat.table-lines", 0),

    /** If 0, the scores for unrelated paragraphs serve only the topic filter. */
    REMOVES_UNRELATED("unrelated.enabled", 1),

    /** The topic probability below which an article keeps its soft news. At 1, every article does. */
    SOFT_NEWS_TOPIC("unrelated.topic-probability", 0),
    OTHER_TOPIC_ADVERTISEMENT("unrelated.advertisement-margin", 0),

    /** Subtracted from the log-odds of a pitch in a segment or in joined lines. */
    PITCH_PART("pitch.part-penalty", 0),

    /** The same in a single paragraph that may be on any topic, such as advice or a product review, or that reports an appeal. */
    PITCH_ANY_TOPIC("pitch.any-topic-penalty", 0),

    /** The most that is subtracted where a story may address its reader: on another topic, or in a speech or advice. */
    PITCH_OTHER_TOPIC("pitch.other-topic-penalty", 0),

    /** The same in a line that also has story text. */
    PITCH_MIXED("pitch.mixed-line-penalty", 0),

    /** The spam probability from which a unit belongs to a doubtful ending. At 1, none does. */
    ENDING_DOUBTFUL("ending.doubtful-probability", 1),
    ENDING_LIKELY("ending.likely-probability", 1),
    ENDING_BOILERPLATE("ending.boilerplate-probability", 1),
    ENDING_CERTAIN("ending.certain-probability", 1),
    ENDING_REMOVED("ending.removed-probability", 1),
    ENDING_OTHER_LINES("ending.other-lines", 0),
    ENDING_STORY_LENGTH("ending.story-characters", 0),
    ENDING_STORY_FACTOR("ending.story-factor", 0),
    ENDING_OFFSET("ending.offset", 0),
    ENDING_SCALE("ending.scale", 0),

    // Words count as weak evidence unless they reach one of these content scores.
    CLEAR_SOFT_NEWS("safeguard.soft-news-margin", 1.5),
    CLEAR_ADVERTISEMENT("safeguard.advertisement-margin", Double.POSITIVE_INFINITY),

    /** The log-odds that a safeguard subtracts even from a score that would not remove the paragraph. */
    MIN_PENALTY("safeguard.min-penalty", 0),

    // The most that a safeguard subtracts. The table in Safeguard has the conditions.
    OTHER_TOPIC("safeguard.other-topic-penalty", 0),
    WEAK_WORDS("safeguard.weak-words-penalty"),
    SOFT_STORY("safeguard.soft-story-penalty"),
    MARKUP("safeguard.markup-penalty"),
    NOTICE("safeguard.notice-penalty"),
    HEADING("safeguard.heading-penalty"),
    QUOTATION("safeguard.quotation-penalty"),
    QUOTED_NAME("safeguard.quoted-name-penalty"),
    INTRODUCED("safeguard.introduced-penalty"),
    ANSWER("safeguard.answer-penalty"),
    ROUND_UP("safeguard.round-up-penalty"),
    THIS_WEEK("safeguard.this-week-penalty"),
    LIVE_BLOG("safeguard.live-blog-penalty"),
    SECTIONS("safeguard.sections-penalty"),
    OWN_SECTION("safeguard.own-section-penalty"),
    SOFT_HEADLINE("safeguard.soft-headline-penalty"),
    BULLET("safeguard.bullet-penalty"),
    BELOW_HEADING("safeguard.below-heading-penalty");

    private final String key;
    final double defaultValue;

    PassSetting(String key, double defaultValue) {
        this.key = key;
        this.defaultValue = defaultValue;
    }

    PassSetting(String key) {
        this(key, Double.POSITIVE_INFINITY);
    }

    public String key() {
        return key;
    }
}

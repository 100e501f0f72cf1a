package org.parasift.classify.internal.parts.unrelated;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The inputs of a {@link Regression}. One that does not apply to a paragraph is 0. Stored models depend on their order. */
public enum Evidence {
    // The paragraph's content scores. A second input lets the slope change for high scores.
    SOFT_NEWS(Content.SOFT_NEWS, Double.NEGATIVE_INFINITY),
    SOFT_NEWS_HIGH(Content.SOFT_NEWS, 2),
    ADVERTISEMENT(Content.ADVERTISEMENT, Double.NEGATIVE_INFINITY),
    ADVERTISEMENT_HIGH(Content.ADVERTISEMENT, -1),
    NOTICE(Content.NOTICE, Double.NEGATIVE_INFINITY),
    INSERTION(Content.INSERTION, Double.NEGATIVE_INFINITY),

    LENGTH(Group.SHAPE),
    WORD_WEIGHT(Group.SHAPE),
    ENDS_SENTENCE(Group.SHAPE),
    CAPITALIZED(Group.SHAPE),

    // The scores of the other paragraphs: for soft news, unless the name says otherwise.
    STORY_MEDIAN(Group.STORY),
    STORY_LOW(Group.STORY),
    STORY_LOW_IF_SOFT(Group.STORY),
    STORY_OPENING(Group.STORY),
    STORY_NEIGHBOURS(Group.STORY),
    STORY_SOFT_FRACTION(Group.STORY),
    STORY_ADVERTISEMENT(Group.STORY),

    // Weighted fractions of the paragraph's words that others have too, and the number of such names.
    SHARED_ANYWHERE(Group.COHESION),
    SHARED_WITH_NEIGHBOURS(Group.COHESION),
    SHARED_WITH_OPENING(Group.COHESION),
    SHARED_NAMES(Group.COHESION),

    // Cosines between pretrained vectors. The last is the mean over the pairs of other paragraphs.
    SIMILAR_TO_REST(Group.MEANING),
    SIMILAR_TO_NEIGHBOURS(Group.MEANING),
    SIMILAR_TO_OPENING(Group.MEANING),
    SIMILAR_AMONG_REST(Group.MEANING),

    PARAGRAPHS(Group.POSITION),
    FEW_PARAGRAPHS(Group.POSITION),
    FIRST(Group.POSITION),
    LAST(Group.POSITION),

    // The log-odds that the other models give a single paragraph.
    NETWORK_SCORE("unrelated:network"),
    TOPIC_SCORE("unrelated:topic"),

    // The paragraph's wording scores, and the median pitch score of the other paragraphs, which is high in a speech.
    PITCH(Wording.PITCH),
    BOILERPLATE(Wording.BOILERPLATE),
    STORY_PITCH(Group.STORY),

    // The removed line directly above, which may be the headline of an inserted story.
    /** The weight of the words that the paragraph shares with that line, and with no other paragraph. */
    SHARED_WITH_HEADLINE(Group.HEADLINE),
    SIMILAR_TO_HEADLINE(Group.HEADLINE),
    /** A link on the story's own topic often precedes a paragraph about the same detail. */
    HEADLINE_SIMILAR_TO_REST(Group.HEADLINE),
    /** 1 if the line above that one is removed too, as in a list of links. */
    HEADLINE_IN_LIST(Group.HEADLINE);

    public static final List<Evidence> ALL = List.of(values());

    /** The number of inputs that the regressions outside a {@link WordingModel} store. */
    static final int WITHOUT_WORDING = ALL.indexOf(PITCH);

    /** The number of inputs that the regressions of a {@link WordingModel} store. */
    static final int WITHOUT_HEADLINE = ALL.indexOf(SHARED_WITH_HEADLINE);

    /** The feature that explanations add this input to. A content or wording score has none: it is split into words. */
    final String feature;

    final @Nullable Content content;
    final @Nullable Wording wording;

    /** Lower content scores count as this one. */
    final double floor;

    private static final class Group {
        static final String SHAPE = "shape:overall";
        static final String STORY = "unrelated:story";
        static final String HEADLINE = "unrelated:headline";
        static final String COHESION = "cohesion:overall";
        static final String MEANING = "meaning:overall";
        static final String POSITION = "position:overall";
    }

    Evidence(Content content, double floor) {
        this.feature = "";
        this.content = content;
        this.wording = null;
        this.floor = floor;
    }

    Evidence(Wording wording) {
        this.feature = "";
        this.content = null;
        this.wording = wording;
        this.floor = 0;
    }

    Evidence(String feature) {
        this.feature = feature;
        this.content = null;
        this.wording = null;
        this.floor = 0;
    }
}

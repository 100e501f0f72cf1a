package org.parasift.classify.internal.unrelated;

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
    TOPIC_SCORE("unrelated:topic");

    public static final List<Evidence> ALL = List.of(values());

    /** The feature that explanations add this input to. A content score has none, because it is split into words. */
    final String feature;

    final @Nullable Content content;

    /** Lower content scores count as this one. */
    final double floor;

    private static final class Group {
        static final String SHAPE = "shape:overall";
        static final String STORY = "unrelated:story";
        static final String COHESION = "cohesion:overall";
        static final String MEANING = "meaning:overall";
        static final String POSITION = "position:overall";
    }

    Evidence(Content content, double floor) {
        this.feature = "";
        this.content = content;
        this.floor = floor;
    }

    Evidence(String feature) {
        this.feature = feature;
        this.content = null;
        this.floor = 0;
    }
}

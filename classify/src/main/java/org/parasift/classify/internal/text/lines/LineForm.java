package org.parasift.classify.internal.text.lines;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The line patterns that {@link LineForms} detects. Models with layout features read them as second-stage columns, so
 * their order and names are part of the model format. The fixed weights apply only to older second-stage models.
 */
public enum LineForm {
    /** A Markdown line that consists only of links. */
    LINKS("markdown:links", 3),

    /** The first main heading of Markdown, the headline of the story. */
    HEADLINE("markdown:headline", -3),

    /** A field of an article from a press database, such as {@code LENGTH: 264 words}. */
    FIELD("database:field", 3),

    /** A date on its own line, before an event of a timeline. */
    DATE("timeline:date", -3),

    /** The heading of links to other stories, such as {@code Read more:}. */
    RELATED("line:related", 3),

    /** A short line below such a heading. */
    BELOW_RELATED("line:below-related", 2),

    /** A headline after a pointing word or arrow, such as {@code Watch | How the war began}. */
    POINTER("line:pointer", 3),

    /** An image credit without a caption. */
    CREDIT("line:credit", 3),

    /** An author's biography at the end of a text. */
    AUTHOR("line:author", 3),

    /** An editor's note, correction or syndication notice. */
    NOTE("line:note", 3),

    /** An image caption with its credit. */
    CAPTION("line:caption", -2),

    /** A post on a social network that a story quotes, or its date. */
    POST("line:post", -3),

    /** A heading or item with a number. */
    NUMBERED("line:number", -2),

    /** A few words in capitals between paragraphs of prose. */
    SUBHEADING("line:subheading", -1.5),

    /** A line that introduces the next paragraph and ends with a colon. */
    INTRODUCTION("line:introduction", -1);

    private final String reason;
    private final double evidence;

    LineForm(String reason, double evidence) {
        this.reason = reason;
        this.evidence = evidence;
    }

    /** Returns a paragraph's form, or null. Avoids boxing when the map is empty. */
    public static @Nullable LineForm at(int paragraph, Map<Integer, LineForm> forms) {
        return forms.isEmpty() ? null : forms.get(paragraph);
    }

    /** Returns the fixed weight for an output: 0 is boilerplate and 1 is text from unrelated articles. */
    public double evidence(int output) {
        return output == 0 || (output == 1 && evidence < 0) ? evidence : 0;
    }

    /** Returns the feature name used in explanations. */
    public String feature() {
        return reason;
    }
}

package org.parasift.classify.internal.pipeline.safeguard;

import org.parasift.classify.internal.parts.unrelated.Content;

/** The passes that a {@code Safeguard} can guard. {@code UnrelatedPass} appears once for each kind of spam that it finds. */
public enum Guarded {
    /** {@code UnrelatedPass}, for a paragraph that fits its story poorly and reads like soft news. */
    SOFT,

    /** The same for one that reads like a site's notice. */
    NOTICE,

    /** The same for one that reads like an advertisement. */
    AD,

    /** {@code UnrelatedPass}, for a paragraph that is worded like a pitch, however well it fits its story. */
    PITCH,

    /** {@code UnrelatedPass}, for a paragraph that may belong to the teaser above it. */
    INSERTED,
    /** {@code SingleParagraphPass}, for a pitch without an article. */
    SINGLE,

    /** {@code EndingPass}, which leaves a protected line alone, whatever the penalty. */
    ENDING;

    /** Returns the constant for a paragraph that fits its story poorly, given what it reads like. */
    public static Guarded unrelated(Content content) {
        return switch (content) {
            case ADVERTISEMENT -> AD;
            case NOTICE -> NOTICE;
            case SOFT_NEWS, INSERTION -> SOFT;
        };
    }
}

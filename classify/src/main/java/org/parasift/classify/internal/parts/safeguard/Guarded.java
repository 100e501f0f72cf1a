package org.parasift.classify.internal.parts.safeguard;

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
    ENDING
}

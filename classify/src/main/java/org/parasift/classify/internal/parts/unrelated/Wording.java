package org.parasift.classify.internal.parts.unrelated;

/** The scores that a paragraph's {@link WordPairs} give. Stored models depend on their order. */
public enum Wording {
    /** An advertisement, scam, appeal or prompt, as opposed to story text on any topic. */
    PITCH,

    /** A pitch, byline, notice, or headline with a pointer such as "Read more", as opposed to story text on any topic. */
    BOILERPLATE;

    public static final int COUNT = values().length;
}

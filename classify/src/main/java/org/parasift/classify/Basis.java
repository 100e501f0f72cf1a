package org.parasift.classify;

/** What a verdict rests on. */
public enum Basis {
    /** The model's judgement of the paragraph. */
    PARAGRAPH,
    /** The article's topic alone: {@link Model#anySubject()} would not drop the paragraph, or not mark it for review. */
    SUBJECT,
    /** The text is in a language or script that the model has not learned; it is undecided, and a person should look. */
    UNKNOWN_LANGUAGE,
    /** Nothing: a linear model knows none of the words, so what it would drop for its bias alone is for a person to look at. */
    UNKNOWN_WORDS,
    /** The paragraph that wrapped lines form; each of them gets its verdict. */
    JOINED_LINES,
    /** The sentences of a very long paragraph, which is dropped only if nearly all of it would be. */
    SENTENCES
}

package org.parasift.classify;

/** The evidence that a prediction is based on. */
public enum Basis {
    /** The model's score for the paragraph. */
    PARAGRAPH,
    /**
     * The article's topic alone: {@link Model#anySubject()} would not drop the paragraph, not mark it for review, or not
     * label it spam.
     */
    SUBJECT,
    /** None: the model was not trained on the text's language or script, so the paragraph is marked for review. */
    UNKNOWN_LANGUAGE,
    /**
     * None: a linear model knows none of the words, so a paragraph that it would drop is marked for review. A model with
     * pretrained vectors still drops it if the probability is at least 0.9.
     */
    UNKNOWN_WORDS,
    /** The paragraph formed by joining wrapped lines, a broken sentence or a table; all its lines get the same prediction. */
    JOINED_LINES,
    /** Single sentences: a story sentence with boilerplate attached, or the sentences of a very long paragraph. */
    SENTENCES,
    /** The whole text is an error, bot-check or region-block page. */
    ERROR_PAGE,
    /** The wording, shape and position of a line in a language other than English, for an old tree model. */
    LANGUAGE_NEUTRAL,
    /** A line that recurs on the article's site; see {@link SiteTemplates}. */
    TEMPLATE,
    /** None: the text was decoded with the wrong charset, such as UTF-8 read as Latin-1, so it is marked for review. */
    WRONG_CHARSET,
    /** The score of a part of a line, and the evidence that it is a paragraph of its own. */
    SEGMENT;

    /** {@return whether the model could not read the text, because of its language or its charset} */
    public boolean isUnreadable() {
        return this == UNKNOWN_LANGUAGE || this == WRONG_CHARSET;
    }
}

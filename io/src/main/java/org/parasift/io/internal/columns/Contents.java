package org.parasift.io.internal.columns;

/** What a column holds, as far as it matters for the choice of the text. */
enum Contents {
    NOTHING("is empty"),
    NUMBERS("holds numbers"),
    /** Codes, dates and addresses. */
    IDS("holds ids"),
    /** Anything else, including single words. */
    TEXTS("holds texts");

    private final String phrase;

    Contents(String phrase) {
        this.phrase = phrase;
    }

    /** Returns the {@link #phrase} for a column that is read although it holds no texts. */
    String finding() {
        return this == NOTHING ? phrase : phrase + ", which are read as texts";
    }

    /** Returns the words that follow the name of a column in a message. */
    String phrase() {
        return phrase;
    }
}

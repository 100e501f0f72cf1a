package org.parasift.train.news;

import java.util.List;
import org.parasift.train.news.internal.examples.Prose;

/** Splits and measures English prose by simple patterns, good enough to choose training texts. */
public final class Sentences {
    private Sentences() {}

    public static int words(String text) {
        return Prose.words(text);
    }

    /** Returns whether a text ends like a sentence. */
    public static boolean ends(String text) {
        return Prose.ends(text);
    }

    /** Returns whether a text ends like a sentence and has a minimum number of words. */
    public static boolean isProse(String text, int least) {
        return Prose.isProse(text, least);
    }

    public static List<String> of(String text) {
        return Prose.sentences(text);
    }
}

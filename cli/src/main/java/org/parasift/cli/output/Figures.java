package org.parasift.cli.output;

import java.util.List;
import java.util.Locale;
import org.parasift.classify.DecisionPolicy;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Corpus;

/** Formats contributions, thresholds and lists of articles for the terminal. */
public final class Figures {
    /** The number of names that fit in a line. */
    private static final int MOST_NAMES = 10;

    private Figures() {}

    /** A contribution with its sign. */
    public static String signed(double value) {
        return NumberFormats.signed(value, 3);
    }

    /** Formats a right-aligned contribution or count, followed by its description. */
    public static String line(String figure, String what) {
        return String.format(Locale.ROOT, "%10s  %s\n", figure, what);
    }

    /** Formats the review and drop thresholds. */
    public static String thresholds(DecisionPolicy policy) {
        return policy.review() < policy.drop()
                ? "review from " + policy.review() + ", drop from " + policy.drop()
                : "drop from " + policy.drop();
    }

    /** Lists the articles excluded because the model was trained on them, truncating a long list. */
    public static String trainedOn(List<String> articles) {
        return trainedOn("the model", articles);
    }

    /** Does the same with a subject such as {@code either model}. Standalone texts are only counted, because they have no names. */
    public static String trainedOn(String subject, Corpus corpus, List<String> ids) {
        return corpus.standalone()
                ? NumberFormats.count(ids.size(), "text") + " that " + subject + " was trained on"
                : trainedOn(subject, ids);
    }

    private static String trainedOn(String subject, List<String> articles) {
        int more = articles.size() - MOST_NAMES;
        return NumberFormats.count(articles.size(), "article") + " that " + subject + " was trained on: "
                + String.join(", ", articles.subList(0, Math.min(articles.size(), MOST_NAMES)))
                + (more > 0 ? " and " + NumberFormats.count(more, "other") : "");
    }
}

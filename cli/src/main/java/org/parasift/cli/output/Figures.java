package org.parasift.cli.output;

import java.util.List;
import java.util.Locale;
import org.parasift.classify.DecisionPolicy;
import org.parasift.io.internal.write.Decimals;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.report.internal.NumberFormats;

/** Formats numbers for the terminal, independently of the locale. */
public final class Figures {
    /** The number of names that fit in a line. */
    private static final int MOST_NAMES = 10;

    private Figures() {}

    /** A probability with six decimals. */
    public static String probability(double value) {
        return Decimals.probability(value);
    }

    /** A score with three decimals. */
    public static String score(double value) {
        return NumberFormats.score(value);
    }

    /** A contribution with its sign. */
    public static String signed(double value) {
        return String.format(Locale.ROOT, "%+.3f", value);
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

    /** A count with its noun: {@code 1 article}, {@code 5 articles}. */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** A count with commas: {@code 1,234}. */
    public static String grouped(long number) {
        return NumberFormats.count(number);
    }

    /** Lists the articles excluded because the model was trained on them, truncating a long list. */
    public static String trainedOn(List<String> articles) {
        return trainedOn("the model", articles);
    }

    /** Does the same with a subject such as {@code either model}. Standalone texts are only counted, because they have no names. */
    public static String trainedOn(String subject, Corpus corpus, List<String> ids) {
        return corpus.plain()
                ? count(ids.size(), "text") + " that " + subject + " was trained on"
                : trainedOn(subject, ids);
    }

    private static String trainedOn(String subject, List<String> articles) {
        int more = articles.size() - MOST_NAMES;
        return count(articles.size(), "article") + " that " + subject + " was trained on: "
                + String.join(", ", articles.subList(0, Math.min(articles.size(), MOST_NAMES)))
                + (more > 0 ? " and " + count(more, "other") : "");
    }
}

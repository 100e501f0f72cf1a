package org.parasift.cli.output;

import java.util.List;
import java.util.Locale;
import org.parasift.classify.Basis;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Decision;
import org.parasift.classify.Verdict;

/** Counts the articles that lose most of their text or are in an unsupported language, so that none is lost silently. Thread-safe. */
public final class ArticleOutcomes {
    /**
     * The result for an article as a whole.
     *
     * @deprecated Use {@link org.parasift.classify.Outcome}.
     */
    @Deprecated(since = "0.2.0")
    public enum Outcome {
        /** Most of the text is kept. */
        USUAL,
        /** Everything is dropped. */
        EMPTIED,
        /** More than half is dropped. */
        MOSTLY_DROPPED,
        /** The article is kept whole because too little would remain. */
        KEPT_WHOLE,
        /** The article is kept because its language is unsupported. */
        UNKNOWN_LANGUAGE;

        /** Returns the name used in output records, such as {@code mostly-dropped}. */
        public String field() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private final double least;
    private long emptied;
    private long mostlyDropped;
    private long forSubject;
    private long whole;
    private long otherLanguage;
    private long errorPages;

    /** Creates a counter. An article is kept whole if less than the given fraction would remain; 0 disables this. */
    public ArticleOutcomes(double least) {
        this.least = least;
    }

    /**
     * Counts an article and returns its outcome.
     *
     * @deprecated Use {@link #count}.
     */
    @Deprecated(since = "0.2.0")
    public Outcome add(List<Verdict> verdicts) {
        var outcome = org.parasift.classify.Outcome.of(verdicts, least);
        tally(outcome, verdicts);
        return outcome == org.parasift.classify.Outcome.ERROR_PAGE ? Outcome.EMPTIED : Outcome.valueOf(outcome.name());
    }

    /** Counts a cleaned article. */
    public void count(CleanedArticle article) {
        tally(article.outcome(), article.verdicts());
    }

    private synchronized void tally(org.parasift.classify.Outcome outcome, List<Verdict> verdicts) {
        switch (outcome) {
            case USUAL -> {}
            case UNKNOWN_LANGUAGE -> otherLanguage++;
            case ERROR_PAGE -> errorPages++;
            case KEPT_WHOLE -> whole++;
            case EMPTIED -> {
                emptied++;
                countTopic(verdicts);
            }
            case MOSTLY_DROPPED -> {
                mostlyDropped++;
                countTopic(verdicts);
            }
        }
    }

    /** Counts the article as off-topic if the topic filter accounts for most of the removed text. */
    private void countTopic(List<Verdict> verdicts) {
        long dropped = 0;
        long subject = 0;
        for (Verdict verdict : verdicts) {
            int chars = verdict.paragraph().length();
            dropped += verdict.decision() == Decision.DROP ? chars : 0;
            subject += verdict.decision() == Decision.DROP && verdict.basis() == Basis.SUBJECT ? chars : 0;
        }
        forSubject += 2 * subject > dropped ? 1 : 0;
    }

    /** Reports the number of articles in unsupported languages. */
    public synchronized void tellLanguages(Console console) {
        if (otherLanguage > 0) {
            console.complain(
                    Figures.count(otherLanguage, "article") + " kept for review: unsupported language or script");
        }
    }

    /** Reports how many articles lost most of their text, and the option that keeps them. */
    public synchronized void tell(Console console) {
        tellLanguages(console);
        if (errorPages > 0) {
            console.complain("removed " + Figures.count(errorPages, "error, bot-check or region-block page"));
        }
        if (whole > 0) {
            console.complain(Figures.count(whole, "article") + " kept whole: less than --keep-at-least would remain");
        }
        if (emptied + mostlyDropped > 0) {
            console.complain(Figures.count(emptied + mostlyDropped, "article") + " lost more than half of the text ("
                    + Figures.grouped(emptied) + " emptied)"
                    + (forSubject == 0
                            ? ""
                            : "; " + Figures.grouped(forSubject)
                                    + " off-topic (--any-subject keeps articles that are not about geopolitics)"));
        }
    }
}

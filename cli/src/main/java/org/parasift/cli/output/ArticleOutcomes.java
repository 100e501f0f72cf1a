package org.parasift.cli.output;

import org.parasift.classify.Basis;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Decision;
import org.parasift.classify.Model;
import org.parasift.classify.Outcome;
import org.parasift.classify.Topic;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.markup.ParsedPage;
import org.parasift.cli.common.Console;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.stream.Notices;

/** Counts the articles that lose most of their text or are in an unsupported language, so that none is lost silently. Thread-safe. */
public final class ArticleOutcomes {
    private static final String MANY_ARTICLES =
            "the page seems to hold many articles, but was read as one and lost most of"
                    + " its text; save one article per file or table row, or use a supported press export (Factiva, Nexis or"
                    + " Europresse as HTML, Nexis Uni as Word, ProQuest as text)";

    private final UncheckedTopics unchecked = new UncheckedTopics();
    private final Notices unsplit = new Notices();
    private long emptied;
    private long mostlyDropped;
    private long offTopic;
    private long offTopicDropped;
    private long offTopicEmptied;
    private long excluded;
    private long resumed;
    private long whole;
    private long otherLanguage;
    private long garbled;
    private long errorPages;
    private long segments;
    private long templateLines;
    private long templateSegments;

    /** Counts a cleaned article. */
    public synchronized void count(CleanedArticle article) {
        if (CleaningResult.of(article).isExcluded()) {
            excluded++;
            return;
        }
        tally(article.outcome());
        unchecked.count(article);
        segments += article.removedSegmentCount();
        if (article.outcome() != Outcome.KEPT_WHOLE) {
            countTemplates(article);
        }
        boolean dropped = article.isDroppedAsOffTopic();
        offTopicDropped += dropped ? 1 : 0;
        offTopicEmptied += dropped && article.outcome() == Outcome.EMPTIED ? 1 : 0;
        offTopic += dropped || article.topic().orElse(Topic.NOT_CHECKED).status() == Topic.Status.OFF_TOPIC ? 1 : 0;
    }

    /** Notes a web page that loses many articles because it is read as one. Call it in input order. */
    public synchronized void checkPage(InputDocument.Text text, CleanedArticle result) {
        Origin origin = text.origin();
        if (origin.markup()
                .filter(page -> page.article().equals(result.original())
                        && ParsedPage.of(page).losesArticles(result::isRemoved))
                .isPresent()) {
            String file = InputFiles.shown(origin.file());
            unsplit.add(
                    MANY_ARTICLES,
                    text.id().equals(InputFiles.id(origin.file())) ? file : file + " (" + text.id() + ")");
        }
    }

    private void countTemplates(CleanedArticle article) {
        for (Verdict segment : article.segments()) {
            if (segment.basis() != Basis.TEMPLATE || segment.decision() != Decision.DROP) {
                continue;
            }
            if (article.isRemoved(segment.paragraph().index())) {
                templateLines++;
            } else {
                templateSegments++;
            }
        }
    }

    /** Counts a record that an interrupted run finished, whose outcome is unknown. */
    public synchronized void countResumed() {
        resumed++;
    }

    private synchronized void tally(Outcome outcome) {
        switch (outcome) {
            case USUAL -> {}
            case UNKNOWN_LANGUAGE -> otherLanguage++;
            case WRONG_CHARSET -> garbled++;
            case ERROR_PAGE -> errorPages++;
            case KEPT_WHOLE -> whole++;
            case EMPTIED -> emptied++;
            case MOSTLY_DROPPED -> mostlyDropped++;
        }
    }

    /** Reports the number of lines and segments that site templates removed. */
    public synchronized void tellTemplates(Console console) {
        console.say("templates removed " + NumberFormats.count(templateLines, "line")
                + (templateSegments > 0 ? " and " + NumberFormats.count(templateSegments, "segment") : "")
                + resumeNote());
    }

    private void tellSegments(Console console) {
        if (segments > 0) {
            console.say("segments  removed " + NumberFormats.grouped(segments) + " inside lines" + resumeNote()
                    + "; to remove only complete lines, use --whole-lines");
        }
    }

    /** Returns the words to append to a count that lacks the records of an interrupted run, or an empty string. */
    public synchronized String resumeNote() {
        return resumed > 0 ? ", excluding the interrupted run" : "";
    }

    /** Reports the number of articles that were kept because of their language or charset. */
    public synchronized void tellLanguages(Console console) {
        if (otherLanguage > 0) {
            console.complain(NumberFormats.count(otherLanguage, "article")
                    + " kept for review: not in English, and too short to classify or outside the model's languages");
        }
        if (garbled > 0) {
            console.complain(
                    NumberFormats.count(garbled, "article") + " kept for review: the text was decoded with the wrong"
                            + " charset, such as UTF-8 read as Latin-1; repair the encoding and run again");
        }
    }

    /**
     * Reports all counts, including the off-topic articles and the options that keep them.
     *
     * @param skipped whether dropped off-topic articles were left out of the output
     */
    public synchronized void tell(Console console, Model model, boolean skipped) {
        tellSegments(console);
        boolean tellsOffTopic = offTopic > 0 && (model.judgesSubject() || (skipped && offTopicDropped > 0));
        tellLosses(console, tellsOffTopic ? emptied - offTopicEmptied : emptied);
        if (tellsOffTopic) {
            long kept = offTopic - offTopicDropped;
            String about = NewsModel.topicOf(model)
                    .filter(topic -> model.judgesSubject()) // a disabled filter may be for another topic
                    .map(topic -> " (not about " + topic.name() + ")")
                    .orElse("");
            boolean avoidable = offTopicDropped > 0 && model.judgesSubject();
            console.complain(NumberFormats.count(offTopic, "article") + " off-topic" + about + ": "
                    + NumberFormats.grouped(offTopicDropped) + (skipped ? " left out" : " emptied")
                    + (kept == 0 ? "" : ", " + NumberFormats.grouped(kept) + " kept")
                    + (avoidable ? "; to keep them, use --keep-ids, --keep-articles-with or --any-topic" : ""));
        }
        if (excluded > 0) {
            console.complain(
                    "--drop-ids: " + NumberFormats.count(excluded, "article") + (skipped ? " left out" : " emptied"));
        }
        tellUnchecked(console, model);
        long reported = excluded + offTopic + emptied + mostlyDropped + whole + errorPages + otherLanguage + garbled;
        if (resumed > 0 && reported + unchecked.total() > 0) {
            console.complain(
                    "these counts exclude the " + NumberFormats.count(resumed, "record") + " of the interrupted run");
        }
    }

    /** Reports the articles that the model's topic filter did not check, and why, unless that filter is disabled. */
    public synchronized void tellUnchecked(Console console, Model model) {
        if (model.judgesSubject() && unchecked.total() > 0) {
            NewsModel.topicOf(model).map(unchecked::describe).ifPresent(console::complain);
        }
    }

    /** Reports the losses, given the number of emptied articles that no other message counts. */
    private void tellLosses(Console console, long empty) {
        tellLanguages(console);
        unsplit.lines().forEach(console::complain);
        if (errorPages > 0) {
            console.complain("removed " + NumberFormats.count(errorPages, "error, bot-check or region-block page"));
        }
        if (whole > 0) {
            console.complain(
                    NumberFormats.count(whole, "article") + " kept whole: less than --keep-at-least would remain");
        }
        if (empty + mostlyDropped > 0) {
            console.complain(NumberFormats.count(empty + mostlyDropped, "article")
                    + " lost more than half of the text (" + NumberFormats.grouped(empty) + " emptied)");
        }
    }
}

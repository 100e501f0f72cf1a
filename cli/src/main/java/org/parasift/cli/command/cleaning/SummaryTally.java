package org.parasift.cli.command.cleaning;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Template;
import org.parasift.classify.TemplateLearner;
import org.parasift.cli.common.Console;
import org.parasift.cli.common.LearningSummary;
import org.parasift.cli.output.ArticleOutcomes;
import org.parasift.io.internal.cleaning.CleaningTally;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.train.internal.report.CleaningReport;
import org.parasift.train.internal.report.CleaningSummary;
import org.parasift.train.internal.report.ReportedArticle;

/**
 * Adds each record of {@code clean} to the summary and the report, and prints the summary.
 *
 * @param report null without {@code --report}
 * @param usesTemplates whether the report names each article's site
 */
record SummaryTally(
        Console console,
        ArticleOutcomes outcomes,
        CleaningSummary summary,
        @Nullable CleaningReport report,
        boolean usesTemplates)
        implements CleaningTally {
    @Override
    public void learned(TemplateLearner.Result templates) {
        LearningSummary.print(templates, console);
    }

    @Override
    public Count of(InputDocument.Text text, CleanedArticle result) {
        Count listing = report == null ? _ -> {} : listing(report, text, result);
        return failure -> {
            listing.add(failure);
            if (failure.isPresent()) {
                summary.addUnwritten();
            } else {
                outcomes.checkPage(text, result);
                outcomes.count(result);
                summary.add(result);
            }
        };
    }

    private Count listing(CleaningReport page, InputDocument.Text text, CleanedArticle result) {
        ReportedArticle article = ReportedArticle.of(text, result);
        ReportedArticle shown = usesTemplates ? article.at(text.templateSite()) : article;
        List<Template> templates = article.removingTemplates();
        String url = text.url();
        return failure -> failure.ifPresentOrElse(
                reason -> page.addUnwritten(shown, url, reason), () -> page.add(shown, templates, url));
    }

    @Override
    public Count withoutResult(InputDocument document) {
        return failure -> {
            if (report != null) {
                report.addFailure(
                        document.id(),
                        document instanceof InputDocument.Failed failed ? failed.reason() : "could not be cleaned");
            } else if (document instanceof InputDocument.Text) {
                failure.ifPresentOrElse(_ -> summary.addUnwritten(), outcomes::countResumed);
            }
        };
    }

    /** The counts must agree with the report, which has all articles. */
    @Override
    public boolean countsEarlierRun() {
        return report != null;
    }

    /**
     * Prints what the report opens with. The count of all records follows only if the summary lacks some.
     *
     * @param details describes the layout and speed, or is empty
     */
    void tell(String details) {
        if (!details.isEmpty()) {
            console.say("input     " + details);
        }
        String resumeNote = outcomes.resumeNote();
        if (!resumeNote.isEmpty()) {
            console.counts().tell("");
        }
        console.say("read      " + summary.read() + resumeNote);
        summary.keptTopics().ifPresent(counts -> console.say("topic     of the kept articles: " + counts));
        summary.topicAdvice(console.wording())
                .ifPresent(advice -> console.say("          to drop the doubtful ones, relevant or not, " + advice));
        if (!summary.isEmpty()) {
            console.say("removed   " + summary.removed());
        }
        Optional<String> fromKept = summary.removedFromKept();
        if (fromKept.isPresent()) {
            console.say("          from the kept articles: " + fromKept.get());
        }
        Optional<String> doubtful = summary.doubtful();
        if (doubtful.isPresent()) {
            console.say("doubtful  " + doubtful.get() + (report != null ? "" : "; for a list, use --report FILE.html"));
        }
    }
}

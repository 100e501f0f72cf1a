package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.CleanedArticle;
import org.parasift.cli.command.cleaning.CleanedRecord.Reported;
import org.parasift.cli.command.options.OverwriteGuard;
import org.parasift.cli.internal.recovery.Rejects;
import org.parasift.cli.internal.run.DocumentRun;
import org.parasift.cli.output.ArticleOutcomes;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.train.internal.report.CleaningReport;
import org.parasift.train.internal.report.CleaningSummary;
import org.parasift.train.internal.report.ReportedArticle;

/**
 * Adds each record of {@code clean} to the summary, the rejects and the report.
 *
 * @param rejects null without {@code --rejects}
 * @param report null without {@code --report}
 * @param usesTemplates whether the report names each article's site
 */
record CleaningTally(
        ArticleCleaner cleaner,
        ArticleOutcomes outcomes,
        CleaningSummary summary,
        @Nullable Rejects rejects,
        OverwriteGuard guard,
        @Nullable CleaningReport report,
        boolean usesTemplates) {
    /** Prepares an article for the report, if there is one, while the worker thread still holds its analysis. */
    @Nullable
    Reported prepare(InputDocument.Text text, CleanedArticle result) {
        return report == null ? null : reported(text, result);
    }

    /** Adds a record, in input order. An article without a result was written by an interrupted run. */
    void add(InputDocument document, CleanedRecord cleaned) throws IOException {
        saveIfRejected(document, cleaned);
        count(document, cleaned);
    }

    /** Does the part of {@link #add} that does not depend on whether the record can be written. */
    void saveIfRejected(InputDocument document, CleanedRecord cleaned) throws IOException {
        if (rejects == null || !(document instanceof InputDocument.Text text)) {
            return;
        }
        CleanedArticle result = cleaned.result();
        if (result == null) {
            rejects.skip(text);
        } else {
            rejects.write(text, result.isDroppedAsOffTopic(), guard);
        }
    }

    /** Counts a record whose file could not be written. */
    void countUnwritten(InputDocument document, CleanedRecord cleaned, String reason) {
        if (report != null) {
            Reported reported = forReport(report, document, cleaned);
            if (reported != null) {
                report.addUnwritten(reported.article(), reported.url(), reason);
                summary.addUnwritten();
            }
        } else if (document instanceof InputDocument.Text) {
            summary.addUnwritten();
        }
    }

    /** Counts a record that was written, or that could not be read. */
    void count(InputDocument document, CleanedRecord cleaned) {
        CleanedArticle result = cleaned.result();
        if (document instanceof InputDocument.Text text && result != null) {
            outcomes.checkPage(text, result);
        }
        if (report != null) {
            Reported reported = forReport(report, document, cleaned);
            if (reported != null) {
                report.add(reported.article(), reported.templates(), reported.url());
                // also after an interruption, so that the counts agree with the report
                count(reported.article().cleaned());
            }
        } else if (document instanceof InputDocument.Text) {
            if (result == null) {
                outcomes.countResumed();
            } else {
                count(result);
            }
        }
    }

    private void count(CleanedArticle article) {
        outcomes.count(article);
        summary.add(article);
    }

    /** Returns what the report needs of an article. A record without one is added as a failure, and gives null. */
    private @Nullable Reported forReport(CleaningReport page, InputDocument document, CleanedRecord cleaned) {
        switch (document) {
            case InputDocument.Failed failure -> page.addFailure(failure.id(), failure.reason());
            case InputDocument.Text text -> {
                Optional<Reported> reported = Optional.ofNullable(cleaned.reported())
                        .or(() -> DocumentRun.repeat(text, own -> reported(own, own.clean(cleaner))));
                if (reported.isPresent()) {
                    return reported.get();
                }
                page.addFailure(text.id(), "could not be cleaned");
            }
        }
        return null;
    }

    /** Saves an article that could not be cleaned with the rejects, because it may be in no other output. */
    void addUnchecked(InputDocument.Text text) throws IOException {
        if (rejects != null) {
            rejects.write(text, true, guard);
        }
    }

    private Reported reported(InputDocument.Text text, CleanedArticle result) {
        ReportedArticle article = ReportedArticle.of(text, result);
        return new Reported(
                usesTemplates ? article.at(text.templateSite()) : article, article.removingTemplates(), text.url());
    }
}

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
        if (!(document instanceof InputDocument.Text text)) {
            if (report != null) {
                report.addFailure();
            }
            return;
        }
        CleanedArticle result = cleaned.result();
        if (result != null) {
            outcomes.checkPage(text, result);
        }
        if (rejects != null && result == null) {
            rejects.skip(text);
        } else if (rejects != null && result != null) {
            rejects.write(text, result.isDroppedAsOffTopic(), guard);
        }
        if (report != null) {
            Reported reported = Optional.ofNullable(cleaned.reported())
                    .or(() -> DocumentRun.repeat(text, own -> reported(own, own.clean(cleaner))))
                    .orElse(null);
            if (reported == null) {
                report.addFailure();
                return;
            }
            report.add(reported.article(), reported.templates(), reported.url());
            count(reported.article().cleaned()); // also after an interruption, so that the counts agree with the report
        } else if (result != null) {
            count(result);
        } else {
            outcomes.countResumed();
        }
    }

    private void count(CleanedArticle article) {
        outcomes.count(article);
        summary.add(article);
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

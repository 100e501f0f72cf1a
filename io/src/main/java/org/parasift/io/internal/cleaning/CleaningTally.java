package org.parasift.io.internal.cleaning;

import java.util.Optional;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.TemplateLearner;
import org.parasift.io.internal.document.InputDocument;

/** Counts the records of a cleaning job, for its summary and report. */
public interface CleaningTally {
    /** Counts one record. It is called once, in input order. */
    interface Count {
        /** Counts the record, given the reason why its file could not be written, if so. */
        void add(Optional<String> failure);
    }

    /** Receives the templates that the job has learned. */
    void learned(TemplateLearner.Result templates);

    /** Prepares to count an article, on the worker thread that still holds its analysis. */
    Count of(InputDocument.Text text, CleanedArticle result);

    /** Prepares to count a record that failed, or that an interrupted run has finished. */
    Count withoutResult(InputDocument document);

    /** Returns whether the articles of an interrupted run are to be cleaned again, so that they have a result. */
    boolean countsEarlierRun();
}

package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.internal.recovery.InPlaceLog;
import org.parasift.cli.output.ArticleOutcomes;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.ShellWords;
import org.parasift.train.internal.report.CleaningSummary;

/** Prints the lines with which {@code clean} ends. */
record RunSummary(Console console, CleaningSummary summary, ArticleOutcomes outcomes) {
    /**
     * Prints what the report opens with. The count of all records follows only if the summary lacks some.
     *
     * @param details describes the layout and speed, or is empty
     */
    void tell(String details, boolean hasReport, @Nullable DuplicateMarks duplicates) {
        if (!details.isEmpty()) {
            console.say("input     " + details);
        }
        String resumeNote = outcomes.resumeNote();
        if (!resumeNote.isEmpty()) {
            console.counts().tell("");
        }
        console.say("read      " + summary.read() + resumeNote);
        summary.keptTopics().ifPresent(counts -> console.say("topic     of the kept articles: " + counts));
        summary.topicAdvice()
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
            console.say("doubtful  " + doubtful.get() + (hasReport ? "" : "; for a list, use --report FILE.html"));
        }
        if (duplicates != null) {
            console.say("marked    " + duplicates.summary());
        }
    }

    /** Prints the command that undoes a run in place. */
    void tellUndo(InPlaceLog log) throws IOException {
        if (log.isInside()) {
            console.complain(log.file() + " has the removed text; move or delete it before you share the folder");
        }
        List<String> words = new ArrayList<>(Launcher.current().words());
        words.addAll(log.restoreArguments());
        console.say("to undo   " + ShellWords.line(words));
    }
}

package org.parasift.cli.command.cleaning;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.CleanedArticle;
import org.parasift.cli.command.options.OverwriteGuard;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.Figures;
import org.parasift.cli.output.OutputFolder;
import org.parasift.cli.output.RecordOutput;
import org.parasift.io.document.Document;
import org.parasift.io.internal.write.CleanedRecords;
import org.parasift.io.internal.write.CleanedRecords.Entry;

/** Writes each cleaned record to its own file, for {@code --out-dir}. */
final class FolderSink implements DocumentRun.Sink<CleanedRecord> {
    private final RecordCleaner cleaning;
    private final CleanedRecords.Options options;
    private final Target target;
    private final @Nullable RecordOutput spans;
    private final DocumentRun run;

    /** The number of skipped articles that already had a file. */
    private long stale;

    private boolean replacedInput;

    /**
     * The output folder, and what an interrupted run has left in it.
     *
     * @param journal lists the finished files if the input is cleaned in place; otherwise null
     * @param staged receives the files that replace an input if the run also writes a log or rejects file; otherwise null
     * @param keepsFiles whether, without a journal, a file that exists is finished
     */
    record Target(
            Path path,
            OutputFolder files,
            @Nullable InPlaceJournal journal,
            @Nullable StagedFiles staged,
            boolean keepsFiles) {
        boolean isFinished(String name) {
            return journal == null ? keepsFiles && files.has(name) : journal.isFinished(name);
        }

        void write(String name, String text, boolean replacesInput) throws IOException {
            if (replacesInput && staged != null) {
                staged.add(name, text);
                return;
            }
            if (journal != null) {
                journal.add(name, text);
            }
            files.write(name, text);
        }

        void complete() throws IOException {
            if (journal != null) {
                journal.complete();
            }
        }
    }

    /** Creates a sink for the records of a run. Without {@code --removed}, {@code spans} is null. */
    FolderSink(
            RecordCleaner cleaning,
            CleanedRecords.Options options,
            Target target,
            @Nullable RecordOutput spans,
            DocumentRun run) {
        this.cleaning = cleaning;
        this.options = options;
        this.target = target;
        this.spans = spans;
        this.run = run;
    }

    /** Cleans and writes the records, and returns the exit code. */
    int fill(Console console) throws IOException {
        int exitCode = run.run(this::clean, this);
        target.complete();
        if (stale > 0) {
            console.complain(target.path() + " already had " + Figures.count(stale, "file")
                    + " of skipped articles; none was deleted");
        }
        return exitCode;
    }

    /** Returns whether an input file was cleaned in place. */
    boolean replacedInput() {
        return replacedInput;
    }

    private CleanedRecord clean(Document document) {
        String name = target.files().name(document);
        return target.isFinished(name)
                ? CleanedRecord.SKIPPED
                : cleaning.clean(new CleanedRecords(options), document, name);
    }

    @Override
    public void write(Document document, CleanedRecord cleaned) throws IOException {
        Entry entry = cleaned.entry().get();
        CleanedArticle result = cleaned.result();
        cleaning.tally().add(document, cleaned);
        String name = target.files().name(document);
        if (document instanceof Document.Text && !target.files().take(name)) {
            run.fail(name + ": two records have this name (expected ids that differ)");
            return;
        }
        if (result != null && options.skipOffTopic() && result.isDroppedAsOffTopic()) {
            stale += target.files().has(name) ? 1 : 0;
        } else if (document instanceof Document.Text text && !target.isFinished(name)) {
            Path file = target.path().resolve(name);
            Optional<String> conflict = cleaning.tally().guard().conflict(file);
            boolean inPlace = conflict.isPresent() && canCleanInPlace(text, file);
            if (conflict.isPresent() && !inPlace) {
                run.fail(name + ": --out-dir would overwrite " + conflict.get());
                return;
            }
            replacedInput |= inPlace;
            target.write(name, entry.text(), inPlace);
        }
        if (spans != null) {
            spans.write(entry.log());
        }
    }

    @Override
    public void skip(Document document) throws IOException {
        target.files().take(target.files().name(document));
        cleaning.tally().add(document, CleanedRecord.SKIPPED);
    }

    /** Returns whether a file is the source of a record, and can be replaced without losing anything else. */
    private boolean canCleanInPlace(Document.Text text, Path file) throws IOException {
        String source = text.origin().file();
        return OverwriteGuard.same(file, Path.of(source))
                && InPlaceCleaning.obstacle(source, cleaning.input().readOptions(), options.format(), true)
                        .isEmpty();
    }
}

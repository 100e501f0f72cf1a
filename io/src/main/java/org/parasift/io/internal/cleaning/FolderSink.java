package org.parasift.io.internal.cleaning;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Optional;
import org.parasift.classify.CleanedArticle;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.folder.EarlierResults;
import org.parasift.io.internal.folder.FolderNames;
import org.parasift.io.internal.folder.FolderTarget;
import org.parasift.io.internal.folder.RecordFile;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.job.DocumentRun;
import org.parasift.io.internal.job.JobContext;
import org.parasift.io.internal.job.JobResult;
import org.parasift.io.internal.job.RecordChecksum;
import org.parasift.io.internal.job.RecordSink;
import org.parasift.io.internal.log.RemovedRecord;
import org.parasift.io.internal.log.Restorer;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.objects.JsonReader;
import org.parasift.io.internal.output.ProtectedFiles;
import org.parasift.io.internal.output.ResultMarks;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.stream.Notices;
import org.parasift.io.internal.write.CleanedRecords;
import org.parasift.io.internal.write.CleanedRecords.Entry;

/** Writes each cleaned record to its own file, for {@code --out-dir}. The records of a {@link WholeJsonFile} share one. */
final class FolderSink implements RecordSink<CleanedRecord> {
    private static final Problem OTHER_RESULT =
            Problem.of("a link to a file for which an earlier record has another result");
    private static final Problem TOO_LARGE = Problem.of(
                    Phrase.of("too large to be written whole with ").plus(Setting.OUTPUT_FOLDER))
            .withRemedy(Phrase.of("use ")
                    .plus(Phrase.of(Setting.OUTPUT_FILE, "FILE"))
                    .plus(", or ")
                    .plus(Phrase.of(Setting.OUTPUT_FORMAT, "jsonl"))
                    .plus(" for a file per record"));

    private final RecordCleaner cleaning;
    private final CleanedRecords.Options options;
    private final FolderTarget target;
    private final FolderNames names;
    private final EarlierResults earlier;
    private final RecoveryFiles recovery;
    private final ProtectedFiles guard;
    private final DocumentRun run;
    private final WholeJsonFile whole;
    private final PendingRecords pending;

    /** The input files in the folder that could not be cleaned in place. */
    private final Notices unreplaced = new Notices();

    private String lastUnreplaced = "";
    private boolean hasSplitWrapper;

    /** The number of skipped articles that already had a file. */
    private long stale;

    /** The log lines of a file, and why it could not be written, if so. */
    private record Written(String log, Optional<String> failure) {
        Written(String log) {
            this(log, Optional.empty());
        }
    }

    /** Creates a sink for the records of a run. */
    FolderSink(
            RecordCleaner cleaning,
            CleanedRecords.Options options,
            FolderTarget target,
            RecoveryFiles recovery,
            ProtectedFiles guard,
            DocumentRun run) {
        this.cleaning = cleaning;
        this.options = options;
        this.target = target;
        this.names = new FolderNames(target, cleaning.input().readOptions(), options.target());
        this.earlier = new EarlierResults(target.files());
        this.recovery = recovery;
        this.guard = guard;
        this.run = run;
        this.whole = new WholeJsonFile(options, cleaning);
        this.pending = new PendingRecords(cleaning, recovery.rejects());
    }

    /** Cleans and writes the records. */
    JobResult fill() throws IOException {
        JobContext context = cleaning.input().context();
        JobResult result = run.run(this::clean, this);
        unreplaced.lines().forEach(context::complain);
        if (stale > 0) {
            context.complain(target.path() + " already had " + NumberFormats.count(stale, "file")
                    + " of skipped articles; none was deleted");
        }
        return result;
    }

    private CleanedRecord clean(InputDocument document) {
        RecordFile name = names.of(document);
        if (whole.takes(document)) {
            return whole.clean(document, name.path());
        }
        CleanedRecords.Options own = options.of(options.target().inFolder(document.origin()));
        try {
            return document instanceof InputDocument.Text
                            && target.isFinished(name, () -> checksum(document))
                            && !mayBeEarlierResult(name)
                    ? CleanedRecord.SKIPPED
                    : cleaning.clean(new CleanedRecords(own, false), document, name.path());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether a source in the folder cannot be replaced, and the file for its result is protected. */
    private boolean mayBeEarlierResult(RecordFile name) {
        return name.obstacle().isPresent() && conflict(name).isPresent();
    }

    @Override
    public boolean ignores(InputDocument document) {
        return earlier.contains(document);
    }

    @Override
    public void write(InputDocument document, CleanedRecord cleaned) throws IOException {
        if (whole.endsBefore(document)) {
            writeWholeFile();
        }
        if (whole.takes(document)) {
            whole.add(document, cleaned, names.of(document).path());
            pending.add(document, cleaned);
            if (whole.isComplete()) {
                writeWholeFile();
            }
            return;
        }
        Entry entry = cleaned.entry().get();
        pending.add(document, cleaned);
        CleanedArticle result = cleaned.result();
        boolean omitted = result != null && options.skipOffTopic() && result.isDroppedAsOffTopic();
        finish(
                switch (document) {
                    case InputDocument.Text text -> write(text, entry, result == null, omitted);
                    case InputDocument.Failed failure -> new Written(writeObject(failure, entry));
                });
    }

    /** Writes a JSON object that has failed, with its fields and the error, if it replaces nothing else. Returns its log line. */
    private String writeObject(InputDocument.Failed failure, Entry entry) throws IOException {
        if (failure.origin().json().isEmpty()
                || !options.target().inFolder(failure.origin()).isJson()
                || target.isInput()) {
            return entry.log();
        }
        RecordFile name = names.of(failure);
        byte[] content = entry.text().getBytes(StandardCharsets.UTF_8);
        boolean isWritten = conflict(name).isEmpty()
                && target.mayWrite(name, content)
                && target.files().take(name.path())
                && target.write(name, content, checksum(failure));
        return isWritten && options.logged()
                ? RemovedRecord.inFile(entry.log(), name.path(), entry.text())
                : entry.log();
    }

    @Override
    public void end(InputDocuments documents) throws IOException {
        writeWholeFile();
        if (!hasSplitWrapper) {
            documents.notices().retract(JsonReader.WRAPPER_FIELDS);
        }
    }

    private void writeWholeFile() throws IOException {
        finish(
                switch (whole.finish()) {
                    case WholeJsonFile.Cleaned(InputDocument.Text first, Entry entry) ->
                        write(first, entry, false, false);
                    case WholeJsonFile.Unreadable(String lines) -> new Written(lines);
                    case WholeJsonFile.TooLarge(String file) -> fail(file, TOO_LARGE);
                });
    }

    /** Logs and counts the records of a file. */
    private void finish(Written file) throws IOException {
        recovery.log(file.log());
        pending.finish(file.failure());
    }

    /** Writes a file that is named after an article, unless an interrupted run has finished it. */
    private Written write(InputDocument.Text text, Entry entry, boolean isFinished, boolean omitted)
            throws IOException {
        hasSplitWrapper |= !whole.takes(text)
                && text.origin().json().filter(FolderSink::followsWrapper).isPresent();
        RecordFile name = names.of(text);
        Optional<String> conflict = conflict(name);
        if (conflict.isPresent() && !omitted) {
            if (mayBeEarlierResult(name) && earlier.recognize(text, name, entry.text())) {
                unreplaced.add(
                        "already written by an earlier run",
                        target.path().resolve(name.path()).toString());
                return new Written(""); // nothing changes, so the earlier log still restores the file
            }
            String cause = name.obstacle()
                    .map("; the source is not cleaned in place, because "::concat)
                    .orElse("");
            return fail(name.path(), Problem.overwriting(Setting.OUTPUT_FOLDER, conflict.get() + cause));
        }
        if (conflict.isEmpty() && !target.files().take(name.path())) {
            return fail(name.path(), Problem.of("two records have this name", "ids that differ"));
        }
        if (isFinished) {
            target.keep(name);
            return new Written("");
        }
        stale += omitted && target.files().has(name.path()) ? 1 : 0;
        if (name.inPlace()) {
            return replace(name, entry, omitted);
        }
        if (!omitted) {
            byte[] content = entry.text().getBytes(StandardCharsets.UTF_8);
            if (!target.mayWrite(name, content)) {
                return fail(name.path(), Problem.overwriting(Setting.OUTPUT_FOLDER, ResultMarks.FOREIGN));
            }
            if (!target.write(name, content, checksum(text))) {
                return fail(name.path(), OTHER_RESULT);
            }
            noteUnreplaced(name, text.origin().file());
        }
        return new Written(entry.log());
    }

    private static boolean followsWrapper(JsonObject json) {
        return json.excerpt().before().indexOf('{') >= 0;
    }

    /** Stages an article's own file. That of an omitted article is staged unchanged, so that an edit is noticed. */
    private Written replace(RecordFile name, Entry entry, boolean omitted) throws IOException {
        byte[] original = Files.readAllBytes(target.path().resolve(name.path()));
        if (!target.replace(name, omitted ? original : entry.text().getBytes(StandardCharsets.UTF_8))) {
            return fail(name.path(), OTHER_RESULT);
        }
        return new Written(Restorer.restorable(entry.log(), entry.text(), original));
    }

    private static String checksum(InputDocument document) {
        return Long.toHexString(RecordChecksum.of(document));
    }

    /** Describes the input or output that a record's file would replace, other than its own source. */
    private Optional<String> conflict(RecordFile name) {
        return name.inPlace() ? Optional.empty() : guard.conflict(target.path().resolve(name.path()));
    }

    private Written fail(String file, Problem problem) {
        Problem located = problem.at(file);
        run.fail(located);
        return new Written("", Optional.of(located.toString()));
    }

    private void noteUnreplaced(RecordFile name, String source) {
        if (target.isInput() && name.obstacle().isPresent() && !source.equals(lastUnreplaced)) {
            String cause = name.obstacle().get();
            unreplaced.add("not cleaned in place, because " + cause + "; each result is a new file", source);
            lastUnreplaced = source;
        }
    }

    @Override
    public void failed(InputDocument.Text text) throws IOException {
        pending.addUnchecked(text);
    }

    @Override
    public void skip(InputDocument document) throws IOException {
        Optional<InputDocument.Text> cutOff = whole.endsBefore(document) ? whole.forget() : Optional.empty();
        if (cutOff.isPresent()) {
            finishSkipped(cutOff.get());
        }
        pending.add(document, CleanedRecord.SKIPPED);
        if (!whole.takes(document)) {
            finishSkipped(document);
        } else if (whole.skip(document)) {
            finishSkipped(whole.forget().map(InputDocument.class::cast).orElse(document));
        }
    }

    /** Keeps and counts the file that an interrupted run has named after a record. Only a report counts that run's articles. */
    private void finishSkipped(InputDocument document) throws IOException {
        boolean isMissing = document instanceof InputDocument.Text text
                && !keep(text)
                && cleaning.tally().countsEarlierRun()
                && !isOmitted(text);
        pending.finish(
                isMissing
                        ? Optional.of(names.of(document).path() + ": not written by the interrupted run")
                        : Optional.empty());
    }

    /** Keeps the file that an interrupted run has written for an article, and returns whether there is one. */
    private boolean keep(InputDocument.Text text) throws IOException {
        RecordFile name = names.of(text);
        if (mayBeEarlierResult(name) && !whole.takes(text)) {
            Optional<CleanedRecord> cleaned = cleaning.repeat(text, this::clean);
            return cleaned.isPresent()
                    && earlier.recognize(text, name, cleaned.get().entry().get().text());
        }
        if (conflict(name).isPresent() || !target.files().take(name.path())) {
            return false;
        }
        if (target.keep(name)) {
            return true;
        }
        if (name.inPlace()) {
            unreplaced.add(
                    "not cleaned in place by the interrupted run (clean such files again)",
                    target.path().resolve(name.path()).toString());
            return false;
        }
        return target.hasResult(name, () -> checksum(text));
    }

    /** Returns whether an article gets no file, because it is off-topic. */
    private boolean isOmitted(InputDocument.Text text) {
        return options.skipOffTopic()
                && !whole.takes(text)
                && cleaning.repeat(text, own -> own.clean(cleaning.cleaner()).isDroppedAsOffTopic())
                        .orElse(false);
    }
}

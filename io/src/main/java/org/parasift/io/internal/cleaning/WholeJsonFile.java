package org.parasift.io.internal.cleaning;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Remainder;
import org.parasift.io.internal.log.RemovedRecord;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.record.JsonExcerpt;
import org.parasift.io.internal.record.JsonRecord;
import org.parasift.io.internal.write.CleanedRecords;
import org.parasift.io.internal.write.CleanedRecords.Entry;
import org.parasift.io.internal.write.OutputTarget;

/**
 * Collects the records of a JSON file that stays one file in an output folder, one such file after another. Only {@link #takes}
 * and {@link #clean} are thread-safe.
 */
final class WholeJsonFile {
    /** The number of chars that the output and log of a file may have, because both are held in memory. */
    private static final long LARGEST = Math.min(1 << 29, Runtime.getRuntime().maxMemory() / 16);

    private final CleanedRecords.Options options;
    private final RecordCleaner cleaning;
    private final CleanedRecords records;

    /** Follows the records that an interrupted run has counted, to find those of the file that it left unfinished. */
    private final CleanedRecords counted;

    private final List<InputDocument> skipped = new ArrayList<>();
    private final StringBuilder text = new StringBuilder();
    private final List<String> log = new ArrayList<>();
    private final CRC32C original = new CRC32C();
    private InputDocument.@Nullable Text first;

    /** The input file and its name in the folder; empty between files. */
    private String source = "";

    private String name = "";
    private long size;

    /** What became of a file. */
    sealed interface Result {}

    /** A file with its content and log, and its first article. */
    record Cleaned(InputDocument.Text first, Entry entry) implements Result {}

    /** A file without any article, and the log of its failures. */
    record Unreadable(String log) implements Result {}

    record TooLarge(String file) implements Result {}

    /** Prepares for the files of a folder with these options. */
    WholeJsonFile(CleanedRecords.Options options, RecordCleaner cleaning) {
        this.options = options;
        this.cleaning = cleaning;
        OutputTarget target =
                new OutputTarget(OutputFormat.JSON, options.target().choice(), OutputTarget.Scope.ONE_FILE);
        this.records = new CleanedRecords(options.of(target), false);
        this.counted = new CleanedRecords(new CleanedRecords.Options(target, false, false, false, false), false);
    }

    /** Returns whether a record is a part of such a file. One that is its whole file is written like any other record. */
    boolean takes(InputDocument document) {
        if (options.target().inFolder(document.origin()).scope() != OutputTarget.Scope.ONE_FILE) {
            return false;
        }
        JsonExcerpt excerpt = ((JsonRecord) document.origin().records().getFirst()).excerpt();
        return excerpt.place() != JsonExcerpt.Place.ONLY
                || !excerpt.before().isEmpty()
                || !excerpt.tail().isEmpty();
    }

    CleanedRecord clean(InputDocument document, String file) {
        return cleaning.clean(records, document, file);
    }

    /** Returns whether a file is open, and a record is not from it. Damage has then ended the file before its last record. */
    boolean endsBefore(InputDocument document) {
        return !source.isEmpty() && !source.equals(document.origin().file());
    }

    /** Adds a record, after those of its file that an interrupted run has counted. */
    void add(InputDocument document, CleanedRecord cleaned, String file) {
        source = document.origin().file();
        name = file;
        for (InputDocument earlier : skipped) {
            append(earlier, cleanAgain(earlier));
        }
        skipped.clear();
        append(document, cleaned);
    }

    private CleanedRecord cleanAgain(InputDocument document) {
        return document instanceof InputDocument.Text article
                ? cleaning.repeat(article, again -> clean(again, name))
                        .orElseGet(() -> clean(
                                article.failed(
                                        Problem.of("could not be cleaned").at(article.id())),
                                name))
                : clean(document, name);
    }

    private void append(InputDocument document, CleanedRecord cleaned) {
        Entry entry = cleaned.entry().get();
        first = first == null && document instanceof InputDocument.Text article ? article : first;
        size += (long) entry.text().length() + entry.log().length();
        if (size <= LARGEST) {
            text.append(entry.text());
            log.add(entry.log());
        }
        if (options.logged()) {
            original.update(RemovedRecord.source(document));
        }
    }

    boolean isComplete() {
        return records.hasLastRecord();
    }

    /** Ends the open file. If there is none, the result is an empty log. */
    Result finish() {
        Entry end = source.isEmpty() ? new Entry("", "") : records.end(Optional.empty(), Remainder.NONE);
        Result result;
        if (size > LARGEST) {
            result = new TooLarge(source);
        } else if (first == null) {
            result = new Unreadable(String.join("", log));
        } else {
            String lines = options.logged() ? RemovedRecord.ofFile(log, end.log(), name, original.getValue()) : "";
            result = new Cleaned(first, new Entry(text + end.text(), lines));
        }
        forget();
        return result;
    }

    /** Notes a record that an interrupted run has counted, and returns whether it completes its file. */
    boolean skip(InputDocument document) {
        source = document.origin().file();
        skipped.add(document);
        counted.skip(document, article -> article.clean(cleaning.cleaner()));
        return counted.hasLastRecord();
    }

    /** Discards the open file, and returns the first article of it that was skipped. */
    Optional<InputDocument.Text> forget() {
        Optional<InputDocument.Text> article = skipped.stream()
                .filter(InputDocument.Text.class::isInstance)
                .map(InputDocument.Text.class::cast)
                .findFirst();
        skipped.clear();
        text.setLength(0);
        log.clear();
        original.reset();
        first = null;
        source = "";
        size = 0;
        return article;
    }
}

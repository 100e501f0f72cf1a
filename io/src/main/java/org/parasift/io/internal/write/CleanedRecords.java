package org.parasift.io.internal.write;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.PageMetadata;
import org.parasift.classify.WebPage;
import org.parasift.io.document.Format;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Remainder;
import org.parasift.io.internal.json.JsonWriter;
import org.parasift.io.internal.log.RemovedRecord;
import org.parasift.io.internal.markdown.FrontMatter;
import org.parasift.io.internal.record.TableRow;
import org.parasift.io.internal.stream.Notices;

/**
 * Formats the cleaned records of one output, and their lines in the log of removed text. Records may be prepared on any
 * thread, but their entries must be fetched once each, in input order.
 */
public final class CleanedRecords {
    private final Options options;
    private final List<ResultColumn> columns;

    /** Null for plain text. */
    private final @Nullable RecordWriter writer;

    /** The output for one record, and its log line if one was requested. */
    public record Entry(String text, String log) {}

    /**
     * The settings of an output.
     *
     * @param target the output's format and scope
     * @param logged whether to format log lines
     * @param results whether tables get columns for each article's results
     * @param csvSafe whether to escape table values that a spreadsheet would evaluate
     * @param skipOffTopic whether to leave out articles that are {@linkplain CleanedArticle#isDroppedAsOffTopic dropped as off-topic}
     */
    public record Options(OutputTarget target, boolean logged, boolean results, boolean csvSafe, boolean skipOffTopic) {
        /** Returns the same settings for another output. */
        public Options of(OutputTarget other) {
            return new Options(other, logged, results, csvSafe, skipOffTopic);
        }
    }

    /** Creates a formatter whose tables have a column for duplicates if {@code marksDuplicates} is set. */
    public CleanedRecords(Options options, boolean marksDuplicates) {
        this.options = options;
        this.columns = ResultColumn.select(options.results, marksDuplicates);
        this.writer = switch (options.target.format()) {
            case TEXT -> null;
            case JSON, JSONL -> new JsonOutput(options.target);
            case CSV, TSV ->
                new TableOutput(
                        options.target,
                        columns.stream().map(ResultColumn::header).toList(),
                        options.csvSafe);
        };
    }

    /** Returns whether an article is left out of the output. */
    public boolean omits(CleanedArticle result) {
        return options.skipOffTopic && result.isDroppedAsOffTopic();
    }

    /** Returns whether the output is a table, whose columns should be announced with {@link #expect}. */
    public boolean isTable() {
        return writer instanceof TableOutput;
    }

    /** Reserves table columns for the fields of a record that will be formatted later. */
    public void expect(InputDocument document) {
        if (writer instanceof TableOutput output) {
            output.table().expect(document);
        }
    }

    /**
     * Prepares an article.
     *
     * @param file its name in the output folder, or an empty string
     * @param duplicateOf the id of the earlier article that it repeats
     */
    public Supplier<Entry> prepare(
            InputDocument.Text text, CleanedArticle result, String file, Optional<String> duplicateOf) {
        if (writer == null) {
            Entry entry = plain(text, result, file);
            return () -> entry;
        }
        String cleaned = text.cleanedText(result);
        Supplier<String> output = writer.prepare(text, edit(text, new Edit.Cleaned(result, cleaned), duplicateOf));
        if (!options.logged) {
            return () -> new Entry(output.get(), "");
        }
        JsonWriter log = RemovedRecord.spans(text, result.removed(), omits(result) ? 0 : cleaned.length(), file);
        if (omits(result)) {
            log.putJson("omitted", "true");
        }
        return () -> {
            boolean isFirst = headerLine().isEmpty();
            String written = output.get();
            return new Entry(
                    written,
                    asTableRows(text, isFirst)
                            .map(rows -> RemovedRecord.withEdits(log, written, rows, StandardCharsets.UTF_8))
                            .orElseGet(() -> RemovedRecord.withEdits(
                                    log,
                                    written,
                                    RemovedRecord.source(text),
                                    text.origin().charset())));
        };
    }

    private Edit edit(InputDocument.Text text, Edit.Cleaned cleaned, Optional<String> duplicateOf) {
        CleanedArticle result = cleaned.result();
        return new Edit(
                Optional.of(cleaned),
                isTable() ? "" : JsonRecords.results(text, result, duplicateOf).toString(),
                columns.stream().map(column -> column.cell(result, duplicateOf)).toList(),
                omits(result));
    }

    /** Returns the original rows of a record if they are {@linkplain RegularTable#isRestoredAsTable restored as this table's}. */
    private Optional<byte[]> asTableRows(InputDocument document, boolean isFirst) {
        return writer instanceof TableOutput output && output.table().isRestoredAsTable()
                ? Optional.of(output.table().original(document, isFirst).getBytes(StandardCharsets.UTF_8))
                : Optional.empty();
    }

    private Entry plain(InputDocument.Text text, CleanedArticle result, String file) {
        if (omits(result)) {
            return new Entry("", options.logged ? RemovedRecord.omitted(text, result.removed(), file) : "");
        }
        String rest = text.cleanedText(result);
        if (!file.isEmpty() && text.origin().structure().isPresent()) {
            rest = FrontMatter.before(
                    rest, text.origin().markup().map(WebPage::metadata).orElse(PageMetadata.NONE));
        }
        boolean lineEnded = text.origin().format() == Format.TEXT || rest.isEmpty() || rest.endsWith("\n");
        String mark = text.origin().byteOrderMark() ? "\uFEFF" : "";
        String heading = ExportHeadings.aboveCleaned(text, result);
        String output = mark + heading + rest + (lineEnded ? "" : "\n");
        int added = heading.length() + ExportHeadings.lengthOfKeptFields(text, result);
        return new Entry(
                output, options.logged ? RemovedRecord.ofText(text, result.removed(), output, added, file) : "");
    }

    /** Formats a record that could not be processed. A table or JSON passes through what could be read of it. */
    public Entry of(InputDocument.Failed failure) {
        if (writer == null) {
            return new Entry("", options.logged ? RemovedRecord.failed(failure) : "");
        }
        boolean isFirst = headerLine().isEmpty();
        List<String> cells = columns.stream().map(ResultColumn::errorCell).toList();
        String written =
                writer.prepare(failure, JsonRecords.failure(failure, cells)).get();
        if (!options.logged) {
            return new Entry(written, "");
        }
        byte[] own = RemovedRecord.source(failure);
        boolean hasRows = own.length > 0 && failure.origin().row().isPresent();
        byte[] source = hasRows ? asTableRows(failure, isFirst).orElse(own) : own;
        return new Entry(written, RemovedRecord.failed(failure, source, written.length()));
    }

    /** Skips a record that an interrupted run wrote. It is cleaned again only if later output depends on the result. */
    public void skip(InputDocument document, Function<InputDocument.Text, CleanedArticle> cleaner) {
        if (writer == null) {
            return;
        }
        switch (document) {
            case InputDocument.Failed failure -> of(failure);
            case InputDocument.Text text
            when writer.remembers(text, options.skipOffTopic) -> {
                var _ = prepare(text, cleaner.apply(text), "", Optional.empty()).get();
            }
            case InputDocument.Text text -> {
                var _ = writer.prepare(text, Edit.adding("{}", Collections.nCopies(columns.size(), "")))
                        .get();
            }
        }
    }

    /** Returns the lines of a table up to its first row once a record has determined them, and otherwise an empty string. */
    public String headerLine() {
        return writer instanceof TableOutput output ? output.head() : "";
    }

    /** Returns whether the output has the last record of a JSON file. */
    public boolean hasLastRecord() {
        return writer instanceof JsonOutput json && json.hasLastRecord();
    }

    /** Formats the end of the input, given the header of the last file and the text after its last record. */
    public Entry end(Optional<TableRow.Header> header, Remainder rest) {
        if (writer == null) {
            return new Entry("", "");
        }
        String text = writer.end(header, rest);
        return new Entry(text, options.logged ? RemovedRecord.end(rest.text(), text.length()) : "");
    }

    /** Removes the warning about the fields of wrappers if the output has them. Call it after the last record. */
    public void correct(Notices notices) {
        if (writer instanceof JsonOutput json) {
            json.correct(notices);
        }
    }
}

package org.parasift.io.internal.write;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.PageMetadata;
import org.parasift.classify.WebPage;
import org.parasift.io.document.Format;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.data.JsonWriter;
import org.parasift.io.internal.data.TableRow;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.markdown.FrontMatter;

/** Formats the cleaned records of one output, and their lines in the log of removed text. */
public final class CleanedRecords {
    private final Options options;
    private final boolean json;
    private final List<ResultColumn> columns;
    private final @Nullable CleanedTable table;
    private final RowOrder order = new RowOrder();

    /** The output for one record, and its log line if one was requested. */
    public record Entry(String text, String log) {}

    /**
     * The settings of an output. For {@link OutputFormat#JSON}, the caller joins the lines with a {@link JsonArray}.
     *
     * @param format the output format
     * @param logged whether to format log lines
     * @param results whether tables get columns for each article's results
     * @param csvSafe whether to escape table values that a spreadsheet would evaluate
     * @param skipOffTopic whether to leave out articles that are {@linkplain CleanedArticle#isDroppedAsOffTopic dropped as off-topic}
     */
    public record Options(
            OutputFormat format, boolean logged, boolean results, boolean csvSafe, boolean skipOffTopic) {}

    public CleanedRecords(OutputFormat format, boolean logged) {
        this(new Options(format, logged, false, false, false));
    }

    public CleanedRecords(Options options) {
        this(options, false);
    }

    /** Creates a formatter whose tables have a column for duplicates if {@code marksDuplicates} is set. */
    public CleanedRecords(Options options, boolean marksDuplicates) {
        this.options = options;
        this.json = options.format == OutputFormat.JSONL || options.format == OutputFormat.JSON;
        this.columns = ResultColumn.select(options.results, marksDuplicates);
        this.table = CleanedTable.of(options.format, columns, options.csvSafe);
    }

    /** Returns whether an article is left out of the output. */
    public boolean omits(CleanedArticle result) {
        return options.skipOffTopic && result.isDroppedAsOffTopic();
    }

    /** Returns whether records must be formatted in order on one thread, because the first one defines the header. */
    public boolean isSequential() {
        return table != null;
    }

    /** Returns whether this record must, as paragraph rows do, which may wait for those of another article. */
    public boolean isSequential(InputDocument document) {
        return isSequential() || writesJsonRows(document);
    }

    private boolean writesJsonRows(InputDocument document) {
        return json && JsonParagraphRows.holds(document);
    }

    /** Formats an article; {@code file} is its name in the output folder, or empty. */
    public Entry of(InputDocument.Text text, CleanedArticle result, String file) {
        return of(text, result, file, Optional.empty());
    }

    /** Formats an article with the id of the earlier one that it repeats, if any. */
    public Entry of(InputDocument.Text text, CleanedArticle result, String file, Optional<String> duplicateOf) {
        if (table != null) {
            return rows(table, text, result, file, duplicateOf);
        }
        if (writesJsonRows(text)) {
            return jsonRows(text, result, file, duplicateOf);
        }
        if (omits(result)) {
            return options.logged
                    ? checked("", RemovedRecord.omitted(text, result.removed(), file, json), text)
                    : new Entry("", "");
        }
        String rest = text.cleanedText(result);
        if (!json && !file.isEmpty() && text.origin().structure().isPresent()) {
            rest = FrontMatter.before(
                    rest, text.origin().markup().map(WebPage::metadata).orElse(PageMetadata.NONE));
        }
        boolean lineEnded = json || text.origin().format() == Format.TEXT || rest.isEmpty() || rest.endsWith("\n");
        String mark = text.origin().byteOrderMark() ? "\uFEFF" : "";
        String heading = json ? "" : ExportHeadings.aboveCleaned(text, result);
        String plain = mark + heading + rest + (lineEnded ? "" : "\n");
        String output = json ? JsonRecords.cleaned(text, rest, result, duplicateOf) : plain;
        if (!options.logged) {
            return new Entry(output, "");
        }
        String log = RemovedRecord.line(text, result.removed(), plain.length(), file, json);
        int added = heading.length() + ExportHeadings.lengthOfKeptFields(text, result);
        return checked(output, RemovedRecord.withHeading(log, mark.length(), mark.length() + added), text);
    }

    private Entry checked(String output, String log, InputDocument.Text text) {
        return new Entry(output, RemovedRecord.withChecksums(log, output, RemovedRecord.original(text, json)));
    }

    private Entry jsonRows(InputDocument.Text text, CleanedArticle result, String file, Optional<String> duplicateOf) {
        List<TableRow> rows = text.origin().rows();
        List<String> lines = omits(result)
                ? Collections.nCopies(rows.size(), "")
                : JsonParagraphRows.cleaned(text, result, duplicateOf);
        String output = file.isEmpty() ? order.addAll(rows, lines) : String.join("", lines);
        if (!options.logged) {
            return new Entry(output, "");
        }
        int kept = text.cleanedText(result).length();
        String log = RemovedRecord.line(text, result.removed(), kept, file, true);
        return checked(output, JsonParagraphRows.withLines(log, output, omits(result)), text);
    }

    /** Formats a record that could not be read. Table rows are passed through, and any other record gets a row too. */
    public Entry of(InputDocument.Failed failure) {
        if (writesJsonRows(failure)) {
            String output = order.addAll(failure.rows(), JsonParagraphRows.failed(failure));
            String log = options.logged ? RemovedRecord.failed(failure, true) : "";
            return new Entry(output, options.logged ? JsonParagraphRows.withLines(log, output, false) : "");
        }
        if (table == null) {
            return new Entry(
                    json ? JsonRecords.failed(failure.id(), failure.reason()) : "",
                    options.logged ? RemovedRecord.failed(failure, json) : "");
        }
        List<String> results = columns.stream().map(ResultColumn::errorCell).toList();
        String head = table.begin(failure, failure.rows());
        StringBuilder out = new StringBuilder(head);
        for (TableRow row : failure.rows()) {
            out.append(order.add(row, table.line(row, results, failure.id())));
        }
        if (failure.rows().isEmpty()) {
            out.append(table.failed(failure.id(), FailedFields.cells(failure), results));
        }
        if (!options.logged) {
            return new Entry(out.toString(), "");
        }
        String log = RemovedRecord.failure(failure, true).put("written", out.length()) + "\n";
        boolean hasBytes = failure.rows().stream().anyMatch(row -> !row.source().isEmpty());
        return new Entry(
                out.toString(),
                hasBytes && table.isRestoredAsTable()
                        ? RemovedRecord.withSource(log, originalRows(table, head, failure.rows(), failure.id()))
                        : log);
    }

    /** Reserves table columns for the fields of a record that will be formatted later. */
    public void expect(InputDocument document) {
        if (table != null) {
            table.expect(document);
        }
    }

    /** Skips a record that an interrupted run wrote. It is cleaned again only if some of its rows were still waiting. */
    public void skip(InputDocument document, Function<InputDocument.Text, CleanedArticle> cleaner) {
        if (!isSequential(document)) {
            return;
        }
        List<TableRow> rows = CleanedTable.rows(document);
        if (document instanceof InputDocument.Failed failure) {
            of(failure);
        } else if (document instanceof InputDocument.Text text && order.wouldWait(rows)) {
            of(text, cleaner.apply(text), "");
        } else {
            if (table != null) {
                table.begin(document, rows);
            }
            rows.forEach(row -> order.add(row, ""));
        }
    }

    /** Returns the header line of a table once a record has determined it, and otherwise an empty string. */
    public String headerLine() {
        return table == null ? "" : table.headerLine();
    }

    /** Formats the end of the input: the header of a table without rows, and the text after the last record. */
    public Entry end(Optional<TableRow.Header> header, String trailing) {
        String text = table == null
                ? ""
                : header.or(table::headerOfPlaceholders)
                                .map(names -> table.begin(names, false))
                                .orElse("")
                        + order.flush();
        String log = text.isEmpty()
                ? RemovedRecord.blank(trailing)
                : new JsonWriter().put("before", trailing).put("written", text.length()) + "\n";
        return new Entry(text, options.logged && options.format != OutputFormat.TEXT ? log : "");
    }

    private Entry rows(
            CleanedTable into,
            InputDocument.Text text,
            CleanedArticle result,
            String file,
            Optional<String> duplicateOf) {
        List<String> results =
                columns.stream().map(column -> column.cell(result, duplicateOf)).toList();
        List<TableRow> rows = CleanedTable.rows(text);
        List<Integer> paragraphs = text.origin().paragraphs();
        String head = into.begin(text, rows);
        String where = text.origin().file() + ": " + text.id();
        String rest = text.cleanedText(result);
        StringBuilder out = new StringBuilder(head);
        for (int i = 0; i < rows.size(); i++) {
            String cell = paragraphs.isEmpty() ? rest : ParagraphCell.of(rows.get(i), paragraphs.get(i), result);
            String line = omits(result) ? "" : into.line(rows.get(i), cell, results, where);
            out.append(file.isEmpty() ? order.add(rows.get(i), line) : line);
        }
        if (!options.logged) {
            return new Entry(out.toString(), "");
        }
        boolean converted = into.isRestoredAsTable();
        String encoding = converted ? "" : text.origin().encoding();
        JsonWriter log = RemovedRecord.spans(text, result.removed(), rest.length(), file, encoding)
                .put("written", out.length());
        if (omits(result)) {
            log.putJson("omitted", "true");
        }
        byte[] source = converted ? originalRows(into, head, rows, where) : RemovedRecord.source(text);
        int start = head.length() + into.textOffset(rows.get(0));
        String cell = CleanedTable.quote(rest, into.separator());
        String written = out.toString();
        int end = start + cell.length();
        int resultsEnd = written.length() - rows.get(0).header().lineEnd().length();
        int resultsStart = resultsEnd - into.resultsLength(results);
        // Usually the spans are enough to rebuild the row. Otherwise the log holds its bytes.
        boolean rebuilds = written.startsWith(cell, start)
                && end <= resultsStart
                && text.origin().structure().isEmpty()
                && !(converted && text.origin().byteOrderMark())
                && Arrays.equals(
                        source,
                        (written.substring(0, start)
                                        + CleanedTable.quote(text.article().text(), into.separator())
                                        + written.substring(end, resultsStart)
                                        + written.substring(resultsEnd))
                                .getBytes(converted ? StandardCharsets.UTF_8 : RemovedRecord.charset(text)));
        if (rebuilds) {
            log.putJson("cell", List.of(start, end).toString()).put("separator", String.valueOf(into.separator()));
            if (resultsStart < resultsEnd) {
                log.putJson("results", List.of(resultsStart, resultsEnd).toString());
            }
        } else {
            log.put("source", Base64.getEncoder().encodeToString(source));
        }
        String line = RemovedRecord.withHeading(log + "\n", 0, ExportHeadings.lengthOfKeptFields(text, result));
        return new Entry(written, RemovedRecord.withChecksums(line, written, source));
    }

    /** Formats rows with their original values, after the header if {@code head} shows that they are the first. */
    private static byte[] originalRows(CleanedTable into, String head, List<TableRow> rows, String where) {
        return ((head.isEmpty() ? "" : into.plainHeader()) + into.plainLines(rows, where))
                .getBytes(StandardCharsets.UTF_8);
    }
}

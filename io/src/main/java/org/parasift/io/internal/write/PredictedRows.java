package org.parasift.io.internal.write;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Remainder;
import org.parasift.io.internal.json.JsonWriter;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.record.TableRow;
import org.parasift.io.internal.stream.Notices;
import org.parasift.text.ParagraphSplitter;

/**
 * Formats records with one prediction each. Tables and JSON keep every field of the input. Records may be prepared on any
 * thread, but their output must be fetched once each, in input order.
 */
public final class PredictedRows {
    /** Replaces the label or decision of a record that cannot be read. */
    public static final String ERROR = "ERROR";

    /** The column of the predicted labels. */
    public static final String LABEL = "parasift_label";

    /** The column of their probabilities. */
    public static final String PROBABILITY = "parasift_probability";

    /** The output formats. */
    public enum Form {
        CSV,
        TSV,
        JSONL,
        JSON,
        /** One line per record, with only its labels. */
        LABELS;

        /** Returns the same format as {@code clean} names it. */
        public OutputFormat format() {
            return this == LABELS ? OutputFormat.TEXT : OutputFormat.valueOf(name());
        }
    }

    /**
     * The settings of an output.
     *
     * @param labels all labels of the model
     * @param multiLabel whether a record has any number of labels, rather than exactly one
     * @param separator joins the labels of a record, except in JSON
     * @param allProbabilities whether to write the probability of every label
     * @param csvSafe whether to escape cells that a spreadsheet would evaluate
     */
    public record Options(
            Form form,
            List<String> labels,
            boolean multiLabel,
            String separator,
            boolean allProbabilities,
            boolean csvSafe) {}

    /**
     * The prediction for a record.
     *
     * @param labels the predicted labels, the most probable first
     * @param probability gives the probability of any label
     */
    public record Result(List<String> labels, ToDoubleFunction<String> probability) {
        /** No prediction. A single label and its probability are then empty, or null in JSON. */
        public static final Result NONE = new Result(List.of(), label -> 0);
    }

    /** A record with its prediction. */
    public record Predicted(InputDocument.Text text, Result result) {}

    private final Options options;
    private final List<String> columns = new ArrayList<>(List.of(LABEL, PROBABILITY));

    /** Null for {@link Form#LABELS}. */
    private final @Nullable RecordWriter writer;

    /** Creates a formatter, whose target has the {@linkplain Form#format format} of its form. */
    public PredictedRows(Options options, OutputTarget target) {
        this.options = options;
        if (options.allProbabilities()) {
            options.labels().forEach(label -> columns.add(PROBABILITY + "_" + label));
        }
        this.writer = switch (target.format()) {
            case TEXT -> null;
            case JSON, JSONL -> new JsonOutput(target);
            case CSV, TSV -> new TableOutput(target, columns, options.csvSafe());
        };
    }

    /** Creates a formatter for a {@link #selection}. It writes each record as if it were alone, and so copies nothing around it. */
    public static PredictedRows ofSelection(Options options) {
        return new PredictedRows(
                options,
                new OutputTarget(options.form().format(), OutputTarget.Choice.OPTION, OutputTarget.Scope.ONE_RECORD));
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

    /** Prepares a record with its prediction. */
    public Supplier<String> prepare(InputDocument.Text text, Result result) {
        if (writer == null) {
            String line = line(result.labels(), options.separator());
            return () -> line;
        }
        return writer.prepare(
                text,
                isTable()
                        ? Edit.adding("", cells(result))
                        : Edit.adding(json(text, result).toString(), List.of()));
    }

    /** Prepares a record that could not be read. It keeps its place, so that the following ones do not shift. */
    public Supplier<String> prepare(InputDocument.Failed failure) {
        List<String> cells = new ArrayList<>(Collections.nCopies(columns.size(), ""));
        cells.set(0, ERROR);
        return writer == null ? () -> ERROR + "\n" : writer.prepare(failure, JsonRecords.failure(failure, cells));
    }

    /** Skips a record that an interrupted run wrote. It is predicted again only if later output depends on the result. */
    public void skip(InputDocument document, Supplier<Result> prediction) {
        if (document instanceof InputDocument.Failed failure) {
            var _ = prepare(failure).get();
        } else if (writer != null && document instanceof InputDocument.Text text) {
            var _ = prepare(text, writer.remembers(text, false) ? prediction.get() : Result.NONE)
                    .get();
        }
    }

    /** Returns the lines of a table up to its first row once a record has determined them, and otherwise an empty string. */
    public String headerLine() {
        return writer instanceof TableOutput output ? output.head() : "";
    }

    /** Formats the end of the input, given the header of the last file and the text after its last record. */
    public String end(Optional<TableRow.Header> header, Remainder rest) {
        TableRow.Header usual = new TableRow.Header(List.of("id", "text"), 1, ',', "\n", "");
        return writer == null ? "" : writer.end(Optional.of(header.orElse(usual)), rest);
    }

    /** Formats the whole output {@link #ofSelection}: some records in any order, given the header of the last file. */
    public List<String> selection(List<Predicted> records, Optional<TableRow.Header> header) {
        JsonArray array = new JsonArray(options.form() == Form.JSON, false);
        List<String> parts = new ArrayList<>();
        records.forEach(record ->
                parts.add(array.next(prepare(record.text(), record.result()).get())));
        parts.add(isTable() ? end(header, Remainder.NONE) : array.end());
        return parts;
    }

    /** Removes the warning about the fields of wrappers if the output has them. Call it after the last record. */
    public void correct(Notices notices) {
        if (writer instanceof JsonOutput json) {
            json.correct(notices);
        }
    }

    /** Returns a probability column of the input that this output does not overwrite, if there is one. */
    public Optional<String> staleColumn(TableRow.Header header) {
        return header.names().stream()
                .filter(name -> name.startsWith(PROBABILITY + "_") && !columns.contains(name))
                .findFirst();
    }

    /** Formats labels as one line. */
    public static String line(List<String> labels, String separator) {
        String joined = labels.size() == 1 ? labels.getFirst() : String.join(separator, labels);
        for (int i = 0; i < joined.length(); i++) {
            if (ParagraphSplitter.isLineEnd(joined.charAt(i))) {
                return joined.replaceAll("\\R", " ").concat("\n");
            }
        }
        return joined.concat("\n");
    }

    private List<String> cells(Result result) {
        List<String> cells = new ArrayList<>();
        cells.add(String.join(options.separator(), result.labels()));
        cells.add(String.join(options.separator(), probabilities(result, result.labels())));
        if (options.allProbabilities()) {
            cells.addAll(probabilities(result, options.labels()));
        }
        return cells;
    }

    private static List<String> probabilities(Result result, List<String> labels) {
        List<String> probabilities = new ArrayList<>(labels.size());
        for (String label : labels) {
            probabilities.add(NumberFormats.probability(result.probability().applyAsDouble(label)));
        }
        return probabilities;
    }

    private JsonWriter json(InputDocument.Text text, Result result) {
        JsonWriter ours = JsonRecords.ok(text);
        if (options.multiLabel()) {
            ours.putJson(
                    "labels",
                    result.labels().stream().map(JsonObject::quote).toList().toString());
        } else if (result.labels().isEmpty()) {
            ours.putJson("label", "null").putJson("probability", "null");
        } else {
            String label = result.labels().getFirst();
            ours.put("label", label)
                    .putJson(
                            "probability",
                            NumberFormats.precise(result.probability().applyAsDouble(label)));
        }
        if (options.allProbabilities() || options.multiLabel()) {
            StringJoiner members = new StringJoiner(", ", "{", "}");
            for (String label : options.allProbabilities() ? options.labels() : result.labels()) {
                members.add(JsonObject.quote(label) + ": "
                        + NumberFormats.precise(result.probability().applyAsDouble(label)));
            }
            ours.putJson("probabilities", members.toString());
        }
        return ours;
    }
}

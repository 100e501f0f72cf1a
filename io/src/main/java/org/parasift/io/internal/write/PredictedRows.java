package org.parasift.io.internal.write;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.data.JsonObject;
import org.parasift.io.internal.data.JsonWriter;
import org.parasift.io.internal.data.TableRow;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.text.ParagraphSplitter;

/** Formats records with one prediction each. Tables and JSON keep every field of the input. */
public final class PredictedRows {
    private static final String LABEL = "parasift_label";
    private static final String PROBABILITY = "parasift_probability";

    /** The output formats. */
    public enum Form {
        CSV,
        TSV,
        JSONL,
        JSON,
        /** One line per record, with only its labels. */
        LABELS
    }

    /**
     * The settings of an output. For {@link Form#JSON}, the caller joins the lines with a {@link JsonArray}.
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

    private final Options options;
    private final List<String> columns = new ArrayList<>(List.of(LABEL, PROBABILITY));
    private final @Nullable CleanedTable table;

    public PredictedRows(Options options) {
        this.options = options;
        if (options.allProbabilities()) {
            options.labels().forEach(label -> columns.add(PROBABILITY + "_" + label));
        }
        boolean tabs = options.form() == Form.TSV;
        this.table = tabs || options.form() == Form.CSV ? new CleanedTable(tabs, columns, options.csvSafe()) : null;
    }

    /** Returns whether records must be formatted in order on one thread, because the first one defines the header. */
    public boolean isTable() {
        return table != null;
    }

    /** Reserves table columns for the fields of a record that will be formatted later. */
    public void expect(InputDocument document) {
        if (table != null) {
            table.expect(document);
        }
    }

    /** Formats a record with its prediction. */
    public String of(InputDocument.Text text, Result result) {
        if (table != null) {
            return lines(table, text, CleanedTable.rows(text), cells(result));
        }
        return options.form() == Form.LABELS
                ? line(result.labels(), options.separator())
                : JsonRecords.done(text, Optional.empty(), json(text, result));
    }

    /** Formats a record that could not be read. It keeps its place, so that the following ones do not shift. */
    public String of(InputDocument.Failed failure) {
        if (table != null) {
            List<String> cells = new ArrayList<>(Collections.nCopies(columns.size(), ""));
            cells.set(0, PredictionRecords.ERROR);
            return failure.rows().isEmpty()
                    ? table.placeholder(FailedFields.cells(failure), cells)
                    : lines(table, failure, failure.rows(), cells);
        }
        return options.form() == Form.LABELS ? PredictionRecords.ERROR + "\n" : FailedFields.json(failure);
    }

    /** Skips a record that an interrupted run wrote. */
    public void skip(InputDocument document) {
        if (document instanceof InputDocument.Failed failure) {
            of(failure);
        } else if (table != null) {
            table.begin(document, CleanedTable.rows(document));
        }
    }

    /** Returns the header line of a table once a record has determined it, and otherwise an empty string. */
    public String headerLine() {
        return table == null ? "" : table.headerLine();
    }

    /** Formats the end of the input, which is the header if the table has none yet. */
    public String end(Optional<TableRow.Header> header) {
        if (table == null) {
            return "";
        }
        return table.begin(
                header.orElseGet(() ->
                        TableRow.of(new TreeMap<>(Map.of("id", "", "text", ""))).header()),
                false);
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

    private static String lines(CleanedTable into, InputDocument document, List<TableRow> rows, List<String> results) {
        StringBuilder out = new StringBuilder(into.begin(document, rows));
        rows.forEach(row -> out.append(into.line(row, results, document.id())));
        return out.toString();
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
            String label = result.labels().get(0);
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

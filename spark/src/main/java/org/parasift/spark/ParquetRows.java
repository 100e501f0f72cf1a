package org.parasift.spark;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.api.java.function.MapPartitionsFunction;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.ArrayType;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.util.CollectionAccumulator;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.internal.columns.TextCheck;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldBinding;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.NestedText;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.field.WrittenText;
import org.parasift.io.internal.ids.IdQualifier;
import org.parasift.io.internal.json.NestedFields;
import org.parasift.io.internal.markup.FieldMarkup;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.record.TableRow;
import org.parasift.io.internal.stream.Notices;
import org.parasift.text.ParagraphSplitter;

/**
 * Classifies rows that Spark has read, each as a separate text. Columns and values are interpreted as in a table, or as in JSON
 * if the text lies in a struct, list or map.
 */
final class ParquetRows implements Serializable {
    private static final long serialVersionUID = 1;
    private static final int ABSENT = -1;
    private static final String FILLER = "A text.";

    private final ReadSettings options;
    private final StructType columns;
    private final StructType types;
    private final String[] names;
    private final int text;
    private final int id;
    private final boolean isNested;
    private final boolean filesHaveText;
    /** The columns that pass through unchanged. */
    private final int[] others;

    private final StructType result;

    /**
     * Prepares for rows with these columns, followed by the file and the zero-based row number.
     *
     * @param columns the columns with their output types
     * @param types the same columns with their types in the files
     * @param filesHaveText whether the files themselves have a text column; Spark fills a missing one with nulls
     * @throws org.parasift.io.internal.stream.MalformedDataException if there is no text column
     */
    ParquetRows(StructType columns, StructType types, boolean filesHaveText, ReadSettings options) {
        this.filesHaveText = filesHaveText;
        this.options = options;
        this.columns = columns;
        this.types = types;
        this.names = columns.fieldNames();
        FieldNames fields = recordOptions().fields();
        this.isNested = NestedText.isIn(fields, List.of(names), SparkValues.nestedPaths(types));
        Map<Field, Integer> found = isNested ? fields.find(List.of(names)) : fields.findNeeded(List.of(names));
        this.text = found.getOrDefault(Field.TEXT, ABSENT);
        this.id = found.getOrDefault(Field.ID, ABSENT);
        this.others = IntStream.range(0, names.length)
                .filter(i -> !RowClassifier.replaces(options, names[i]))
                .toArray();
        StructField[] kept =
                IntStream.of(others).mapToObj(i -> columns.fields()[i]).toArray(StructField[]::new);
        this.result = RowClassifier.besides(new StructType(kept));
    }

    private RecordOptions recordOptions() {
        return options.ofRecords("Parquet", true);
    }

    /** Returns whether a file with these columns of its own can hold a text, by searching a row that has all of them filled. */
    boolean findsTextIn(StructType own) {
        List<String> present = List.of(own.fieldNames());
        if (present.containsAll(List.of(names))
                && SparkValues.nestedPaths(own).containsAll(SparkValues.nestedPaths(types))) {
            return true; // the keys of a map are not in the schema, so the search could miss the text
        }
        if (isNested) {
            NestedText nested = new NestedText(recordOptions());
            JsonNode row = filled(own);
            List<JsonNode> values = Stream.of(names)
                    .map(name -> row.has(name) ? row.get(name) : JsonNodeFactory.instance.nullNode())
                    .toList();
            return !nested.find(List.of(names), values).text().isEmpty();
        }
        FieldBinding binding = binding();
        IntFunction<String> cells = i -> present.contains(names[i]) ? FILLER : "";
        int chosen = binding.text(cells);
        return present.contains(names[chosen]) && binding.error(chosen, cells).isEmpty();
    }

    /** Returns the binding of rows whose text is not nested. */
    private FieldBinding binding() {
        return FieldBinding.ofColumns(recordOptions().fields(), List.of(names), isNested ? ABSENT : text);
    }

    private static JsonNode filled(DataType type) {
        if (type instanceof StructType struct) {
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            Stream.of(struct.fields()).forEach(field -> object.set(field.name(), filled(field.dataType())));
            return object;
        }
        return type instanceof ArrayType list
                ? JsonNodeFactory.instance.arrayNode().add(filled(list.elementType()))
                : JsonNodeFactory.instance.textNode(FILLER);
    }

    /** Returns the output schema. */
    StructType result() {
        return result;
    }

    /** Returns the rows with their predictions, and reports the files without texts if {@code checksTexts}. */
    Dataset<Row> classified(
            Dataset<Row> table,
            boolean checksTexts,
            Broadcast<SharedModel> model,
            CollectionAccumulator<TaskReport> reports) {
        MapPartitionsFunction<Row, Row> classify = rows -> {
            ClassifiedRows output = new ClassifiedRows(model, reports);
            FieldMarkup markup = new FieldMarkup(options.markdown());
            WrittenText texts = new WrittenText(markup.configure(recordOptions()), output.report.notices);
            NestedText nested = new NestedText(recordOptions());
            FieldBinding binding = binding();
            IdQualifier ids = model.value().rescue().qualifier();
            Map<String, TextCheck> checks = new TreeMap<>();
            Function<Row, Row> convert = row -> {
                InputDocument document = document(row, texts, markup, nested, binding, ids);
                if (document instanceof InputDocument.Text && !isNested) {
                    Map<Field, String> values = Map.of(Field.TEXT, cells(row).apply(binding.text(cells(row))));
                    binding.check(values, Map.of(), cells(row))
                            .ifPresent(warning -> output.report.notices.add(warning, row.getString(names.length)));
                }
                if (checksTexts) {
                    checks.computeIfAbsent(row.getString(names.length), file -> new TextCheck())
                            .add(document);
                }
                return output.row(document, others(row));
            };
            return output.of(
                    rows, convert, () -> checks.forEach((file, check) -> check.report(file, output.report.notices)));
        };
        return table.mapPartitions(classify, Encoders.row(result));
    }

    /** Returns the rows that a mapper derives from the articles. */
    Dataset<Row> mapped(Dataset<Row> table, StructType schema, ArticleScan.RecordMapper mapper) {
        MapPartitionsFunction<Row, Row> map = rows -> {
            FieldMarkup markup = new FieldMarkup(options.markdown());
            WrittenText texts = new WrittenText(markup.configure(recordOptions()), new Notices());
            NestedText nested = new NestedText(recordOptions());
            FieldBinding binding = binding();
            IdQualifier ids = mapper.qualifier();
            return mapper.rowsOfRecords(
                    SliceReader.stream(rows).map(row -> document(row, texts, markup, nested, binding, ids)));
        };
        return table.mapPartitions(map, Encoders.row(schema));
    }

    private Object[] others(Row row) {
        return IntStream.of(others).mapToObj(i -> value(row, i)).toArray();
    }

    /** Returns the values in which a document finds its site and title. The text is left out, or it would be parsed again. */
    private TableRow members(Row row, int textColumn, List<String> path) {
        Map<String, String> cells = new LinkedHashMap<>();
        ObjectNode objects = JsonNodeFactory.instance.objectNode();
        for (int i = 0; i < names.length; i++) {
            Object value = row.get(i);
            if (!names[i].equals("text")
                    && (value instanceof Number || SparkValues.text(value).isPresent())) {
                cells.put(names[i], SparkValues.cell(value));
            } else if (isNested || NestedFields.describesOrigin(names[i])) {
                objects.set(names[i], SparkValues.json(value));
            }
        }
        Map<String, String> members = new LinkedHashMap<>(cells);
        NestedFields.add(objects, path, members);
        NestedFields.addRow(cells, isNested ? "" : names[textColumn], members);
        return TableRow.of(members);
    }

    /** Converts a value to its column's type. Returns null if it is null or does not fit. */
    private @Nullable Object value(Row row, int column) {
        Object value = row.get(column);
        DataType type = columns.apply(column).dataType();
        return value == null || type.equals(types.apply(column).dataType()) ? value : ParquetColumns.as(type, value);
    }

    /** Describes a value that does not fit its column. The text and id have their own output columns. */
    private Optional<Problem> misfit(Row row) {
        for (int i : others) {
            if (i != text && i != id && !row.isNullAt(i) && value(row, i) == null) {
                return Optional.of(
                        Problem.of(holds(i), columns.apply(i).dataType().simpleString() + ", as in other files"));
            }
        }
        return Optional.empty();
    }

    private String holds(int column) {
        return "column '" + names[column] + "' holds a value of type "
                + types.apply(column).dataType().simpleString();
    }

    /** Returns the file name used in record ids. */
    static String idOf(String file) {
        return file.replaceFirst("\\.parquet$", "");
    }

    private InputDocument document(
            Row row, WrittenText texts, FieldMarkup markup, NestedText nested, FieldBinding binding, IdQualifier ids) {
        long line = row.getLong(names.length + 1) + 1;
        String file = row.getString(names.length);
        Phrase where = Phrase.line(file, line);
        int column = isNested ? text : binding.text(cells(row));
        Optional<Problem> response = binding.error(column, cells(row));
        NestedText.Found found;
        if (response.isPresent()) {
            found = new NestedText.Found(ownId(row), "", response);
        } else {
            found = isNested ? nested.find(List.of(names), json(row)) : inColumn(row, column);
        }
        String position = idOf(file) + ":" + line;
        String folder = file.substring(0, file.lastIndexOf('/') + 1);
        Origin plain = new Origin(file, folder, Format.PARQUET, false, "");
        Origin named = found.id()
                .flatMap(own -> ids.qualify(own, position, folder))
                .map(plain::withQualifiedId)
                .orElse(plain);
        String name = named.qualifiedIdOr(found.id().orElse(position));
        String value = found.text();
        Optional<Problem> problem = error(row, found);
        if (problem.isPresent()) {
            return new InputDocument.Failed(name, problem.get().at(where), named);
        }
        Origin origin = named.withRecord(members(row, column, nested.path()));
        String text = texts.of(value, line);
        if (ParagraphSplitter.trim(text).isEmpty()) {
            return new InputDocument.Text(name, ParagraphSplitter.split(name, text), origin);
        }
        Origin marked = markup.takePage(name, value)
                .map(origin::withPage)
                .orElseGet(() -> options.markdown()
                        ? origin.withStructureIn(name, value, text)
                        : origin.withPageIn(name, value));
        return InputDocument.of(name, text, options.whole() || options.wholeRecords(), where, marked);
    }

    private List<JsonNode> json(Row row) {
        return IntStream.range(0, names.length)
                .mapToObj(i -> SparkValues.json(row.get(i)))
                .toList();
    }

    private static IntFunction<String> cells(Row row) {
        return i -> row.isNullAt(i) ? "" : SparkValues.cell(row.get(i));
    }

    private Optional<String> ownId(Row row) {
        return id == ABSENT || row.isNullAt(id) ? Optional.empty() : Optional.of(SparkValues.cell(row.get(id)));
    }

    private NestedText.Found inColumn(Row row, int column) {
        Optional<String> value = SparkValues.text(row.get(column));
        return value.isPresent() || row.isNullAt(column)
                ? new NestedText.Found(ownId(row), value.orElse(""), Optional.empty())
                : new NestedText.Found(ownId(row), "", Optional.of(Problem.of(holds(column), "the text")));
    }

    /** Returns why a row cannot be classified. */
    private Optional<Problem> error(Row row, NestedText.Found found) {
        if (found.error().isPresent()) {
            return found.error();
        }
        if (!filesHaveText && found.text().isBlank()) {
            String column = isNested ? "text column" : "column '" + names[text] + "'";
            return Optional.of(Problem.of("no " + column + " in this file", "the text, as in other files"));
        }
        boolean tooLarge = found.text().length() > options.largestRecord();
        return tooLarge ? Optional.of(RecordOptions.tooLarge(options.largestRecord())) : misfit(row);
    }
}

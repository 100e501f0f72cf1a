package org.parasift.spark;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.hadoop.fs.Path;
import org.apache.spark.SparkThrowable;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.util.CollectionAccumulator;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;

/**
 * Reads Parquet files as one table, even if their columns differ or some are damaged. Thread-safe.
 *
 * <p>Spark reads the rows, but the footers are checked here. Given a truncated file among intact ones, Spark 4.3.0 fails the job, or
 * with {@code ignoreCorruptFiles} leaves the file out of the result without an error.
 */
final class ParquetCorpus {
    /** Footers are read so quickly that more tasks would not help. */
    private static final int MAX_TASKS = 64;

    /** Bounds the footers that the driver holds at once. */
    private static final int FOOTERS_PER_JOB = 20_000;

    private final SparkSession spark;
    private final ReadSettings options;
    private final Folders folders;
    private final boolean checksTexts;
    /** The columns of each file. */
    private final Map<String, StructType> own = new HashMap<>();
    /** The error of each file that is wholly or partly unreadable. */
    private final Map<String, Problem> damaged = new ConcurrentHashMap<>();

    private final StructType columns;
    private final Notices notices = new Notices();

    /** The types with which a file is read, and whether it has a text column of its own. */
    private record Shape(StructType types, boolean hasText) {}

    /**
     * Reads the columns of each file from its footer.
     *
     * @throws InvalidInputException if no file can be read
     */
    ParquetCorpus(SparkSession spark, List<Slice> slices, ReadSettings options, Folders folders, SliceReader reader) {
        this.spark = spark;
        this.options = options;
        this.folders = folders;
        this.checksTexts = reader.checksTexts();
        List<String> files = Slice.filesOf(slices).toList();
        Map<String, ParquetColumns.Kind> kinds = new HashMap<>();
        List<ParquetFooter> footers = List.of();
        for (int i = 0; i < files.size(); i++) {
            if (i % FOOTERS_PER_JOB == 0) {
                List<String> some = List.copyOf(files.subList(i, Math.min(files.size(), i + FOOTERS_PER_JOB)));
                footers = JavaSparkContext.fromSparkContext(spark.sparkContext())
                        .parallelize(some, Math.min(some.size(), MAX_TASKS))
                        .map(reader::footer)
                        .collect();
            }
            ParquetFooter footer = footers.get(i % FOOTERS_PER_JOB);
            if (footer.wrong() != null) {
                damaged.put(footer.file(), footer.wrong());
                continue;
            }
            try {
                ParquetColumns.Kind kind = kinds.compute(
                        footer.columns(),
                        (id, known) -> known == null
                                ? new ParquetColumns.Kind(columns(footer), footer.values(), footer.large())
                                : known.with(footer));
                own.put(files.get(i), kind.columns());
            } catch (Exception e) { // Scala does not declare what it throws
                damaged.put(
                        footer.file(),
                        Problem.of("Spark cannot read its columns").withDetail(" (" + e.getMessage() + ")"));
            }
        }
        if (own.isEmpty()) {
            throw new InvalidInputException(
                    files.getFirst(),
                    0,
                    Objects.requireNonNull(damaged.get(files.getFirst())).toString(),
                    "at least one readable file");
        }
        this.columns = folders.with(ParquetColumns.of(List.copyOf(kinds.values())));
    }

    private StructType columns(ParquetFooter footer) {
        for (String column : footer.nanos().keySet()) {
            String name = Quoting.quote(column);
            notices.add("column " + name + ": nanosecond timestamps are truncated to microseconds", footer.file());
        }
        return NanoTimestamps.mark(
                spark.read().parquet(SliceReader.pattern(footer.file())).schema(), footer.nanos());
    }

    Notices notices() {
        return notices;
    }

    /** The columns of all files and folders. */
    StructType columns() {
        return columns;
    }

    /**
     * Runs an action on the files. If one proves to be damaged, the action is repeated with the rows before the damage. Spark's
     * {@code ignoreCorruptFiles} alone would neither report skipped rows nor retry transient errors.
     */
    <T> T reading(Supplier<T> job) {
        while (true) {
            try {
                return job.get();
            } catch (Exception e) { // Scala does not declare what it throws
                String file = unreadable(e);
                if (!own.containsKey(file) || damaged.containsKey(file)) {
                    throw e;
                }
                String name = SliceReader.pattern(file);
                long all = spark.read().parquet(name).count();
                long whole =
                        readable(List.of(name), own.get(file), true).toJavaRDD().count();
                if (whole == all) {
                    throw e; // readable now, so the failure was transient
                }
                damaged.put(
                        file,
                        Problem.of("a damaged Parquet file")
                                .withDetail(" (" + whole + " of " + all + " rows can be read)"));
            }
        }
    }

    /** Returns the file that Spark could not read, or empty for any other error. */
    private static String unreadable(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SparkThrowable known && "FAILED_READ_FILE.NO_HINT".equals(known.getCondition())) {
                return CorpusFile.name(
                        new Path(URI.create(known.getMessageParameters().get("path"))));
            }
        }
        return "";
    }

    /**
     * Returns the rows of some files with their predictions.
     *
     * @param all the columns of the whole corpus
     */
    Dataset<Row> classified(
            List<Slice> slices,
            StructType all,
            Broadcast<SharedModel> model,
            CollectionAccumulator<TaskReport> reports) {
        List<Dataset<Row>> classified = new ArrayList<>();
        tables(slices, all)
                .forEach((shape, rows) ->
                        classified.add(rowMapper(all, shape).classified(rows, checksTexts, model, reports)));
        if (Slice.filesOf(slices).anyMatch(damaged::containsKey)) {
            StructType result = rowMapper(all, new Shape(all, true)).result();
            Object[] others = new Object[result.length() - 2 - RowClassifier.COLUMNS.length()];
            ClassifiedRows failed = new ClassifiedRows(model, reports);
            List<Row> rows = Slice.filesOf(slices)
                    .filter(damaged::containsKey)
                    .map(file -> new InputDocument.Failed(
                            ParquetRows.idOf(folders.below(file)),
                            Objects.requireNonNull(damaged.get(file)).at(file)))
                    .map(failure -> failed.row(failure, others))
                    .toList();
            reports.add(failed.report);
            classified.add(spark.createDataFrame(rows, result));
        }
        return union(classified);
    }

    /** Returns a scan of the articles in some files. Use it within {@link #reading}. */
    ArticleScan scan(List<Slice> slices, StructType all) {
        return (schema, mapper) -> {
            List<Dataset<Row>> mapped = new ArrayList<>();
            tables(slices, all)
                    .forEach((shape, rows) -> mapped.add(rowMapper(all, shape).mapped(rows, schema, mapper)));
            return union(mapped);
        };
    }

    private ParquetRows rowMapper(StructType all, Shape shape) {
        try {
            return new ParquetRows(all, shape.types, shape.hasText, options);
        } catch (MalformedDataException e) {
            throw InputFiles.invalid(folders.above(), e);
        }
    }

    private Dataset<Row> union(List<Dataset<Row>> tables) {
        return tables.stream().reduce(Dataset::union).orElseGet(spark::emptyDataFrame);
    }

    /** Reads files of the same shape together, adding each row's file and row number. */
    private Map<Shape, Dataset<Row>> tables(List<Slice> slices, StructType all) {
        Map<StructType, Shape> shapes = new HashMap<>();
        Map<Shape, List<String>> together = new LinkedHashMap<>();
        Map<Shape, Dataset<Row>> tables = new LinkedHashMap<>();
        Slice.filesOf(slices).filter(own::containsKey).forEach(file -> {
            Shape shape = shapes.computeIfAbsent(own.get(file), unread -> shape(all, unread));
            String name = SliceReader.pattern(file);
            if (damaged.containsKey(file)) {
                tables.merge(shape, located(readable(List.of(name), shape.types, true), shape.types), Dataset::union);
            } else {
                together.computeIfAbsent(shape, unseen -> new ArrayList<>()).add(name);
            }
        });
        together.forEach((shape, names) ->
                tables.merge(shape, located(readable(names, shape.types, false), shape.types), Dataset::union));
        return tables;
    }

    private Shape shape(StructType all, StructType ofFile) {
        StructType types = ParquetColumns.read(all, ofFile);
        return new Shape(types, rowMapper(all, new Shape(types, true)).findsTextIn(ofFile));
    }

    private Dataset<Row> readable(List<String> names, StructType types, boolean damaged) {
        return spark.read()
                .schema(NanoTimestamps.stored(types))
                .option("ignoreCorruptFiles", damaged)
                .parquet(names.toArray(String[]::new));
    }

    private Dataset<Row> located(Dataset<Row> rows, StructType types) {
        Column address = functions.col("_metadata.file_path");
        List<Column> selected = new ArrayList<>();
        for (StructField column : types.fields()) {
            String name = column.name();
            Column value = NanoTimestamps.convert(functions.col("`" + name.replace("`", "``") + "`"), column);
            if (folders.columns().contains(name) && column.dataType().equals(DataTypes.StringType)) {
                value = functions.coalesce(value, folders.value(address, name)).as(name);
            }
            selected.add(value);
        }
        selected.add(folders.path(address).as("file"));
        selected.add(functions.col("_metadata.row_index"));
        return rows.select(selected.toArray(Column[]::new));
    }
}

package org.parasift.spark;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.hadoop.mapreduce.lib.input.LineRecordReader;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.DataFrameWriter;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SaveMode;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.util.CollectionAccumulator;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.io.document.Format;
import org.parasift.io.internal.columns.InputTables;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.write.Rescue;

/** Classifies a corpus batch by batch, from the driver. */
final class CorpusRun {
    /** The slices per core in a batch. Fewer lose less work on interruption, and more need fewer jobs. */
    private static final int SLICES_A_CORE = 8;

    private static final String PLAN = "parasift spark 3";

    private final SparkSession spark;
    private final JavaSparkContext context;
    private final ReadSettings options;
    private Broadcast<SharedModel> model;
    private final SliceReader reader;
    private final CorpusOutput output;
    private final @Nullable CorpusOutput rejects;
    private final String format;
    private final List<CorpusFile> files;
    private final Folders folders;

    /**
     * Creates a run.
     *
     * @param checksTexts whether tasks warn about a text column without texts
     * @param rejects the folder for dropped off-topic articles, or null to leave them in the output
     * @param format {@code parquet} or {@code json}
     * @param files all files of the corpus
     */
    CorpusRun(
            SparkSession spark,
            ReadSettings options,
            boolean checksTexts,
            Broadcast<SharedModel> model,
            CorpusOutput output,
            @Nullable CorpusOutput rejects,
            String format,
            List<CorpusFile> files) {
        this.spark = spark;
        this.context = JavaSparkContext.fromSparkContext(spark.sparkContext());
        this.options = options;
        this.model = model;
        this.output = output;
        this.rejects = rejects;
        this.format = format;
        this.files = files;
        this.folders = Folders.of(files);
        List<String> names = files.stream().map(CorpusFile::name).toList();
        this.reader = new SliceReader(spark.sparkContext(), options, names, folders.above(), checksTexts);
    }

    /**
     * Classifies all files, skipping batches that an interrupted run finished.
     *
     * @param size the slice size in bytes
     * @param learning learns from the whole corpus before it is classified, or null to use the model as it is
     * @param command the inputs, options and model on one line, which must match to resume
     */
    TaskReport run(long size, @Nullable SiteLearning learning, String command) throws IOException {
        boolean parquet = CorpusFile.areParquet(files, context.hadoopConfiguration());
        boolean lines = !parquet && options.format().orElse(Format.JSONL) == Format.JSONL;
        Map<String, List<Slice>> cuts = lines ? LineCuts.cut(files, size, reader, context) : Map.of();
        List<Slice> slices = Slice.of(files, size, cuts);
        ParquetCorpus tables =
                parquet && hasSeparateTexts() ? new ParquetCorpus(spark, slices, options, folders, reader) : null;
        // This comes before the plan, so that a refused run leaves the folder empty for the corrected one.
        List<String> listed = listedIds(slices, tables);
        String[] plan = plan(command, slices, tables);
        if (rejects != null && !rejects.isComplete(command)) {
            rejects.requireSame(command, rejects.plan().isEmpty() ? command : rejects.plan());
            rejects.plan(command);
        }
        int many = Integer.parseInt(plan[2]);
        StructType columns = (StructType) DataType.fromJson(plan[3]);
        if (learning != null) {
            model = model.value().with(learned(learning, slices, columns, tables), spark);
        }
        List<Callable<TaskReport>> batches = new ArrayList<>();
        for (int first = 0; first < slices.size(); first += many) {
            int from = first;
            List<Slice> batch = List.copyOf(slices.subList(from, Math.min(slices.size(), from + many)));
            batches.add(() -> batch(from / many, from, batch, columns, tables));
        }
        TaskReport all = new TaskReport();
        if (tables != null) {
            all.notices.addAll(tables.notices());
        }
        Batches.run(batches, many, context::defaultParallelism).forEach(all::add);
        all.skipped = rejects == null ? 0 : written(rejects);
        verify(all.records - all.skipped);
        all.rescuedIds.addAll(listed);
        if (rejects != null) {
            rejects.complete(command);
        }
        output.complete(command);
        return all;
    }

    /** Spark's own reader would divide the rows of an article between tasks, so Parasift's reads those. */
    private boolean hasSeparateTexts() {
        List<String> first = files.stream()
                .limit(InputTables.PER_FOLDER)
                .map(CorpusFile::name)
                .toList();
        return options.article().isEmpty()
                || context.parallelize(List.of(Slice.whole(first)), 1)
                        .map(Slice::files)
                        .map(reader::hasSeparateTexts)
                        .first();
    }

    /** Returns the ids from {@code --keep-ids} and {@code --drop-ids} that the corpus has. */
    private List<String> listedIds(List<Slice> slices, @Nullable ParquetCorpus tables) throws IOException {
        Rescue rescue = model.value().rescue();
        if (!rescue.hasIds()) {
            return List.of();
        }
        List<ListedRecords.Match> matches = tables != null
                ? tables.reading(() -> ListedRecords.find(tables.scan(slices, tables.columns()), model))
                : ListedRecords.find(scan(slices), model);
        ListedRecords.requireOneRecordPerDrop(matches, rescue);
        return matches.stream().map(ListedRecords.Match::id).toList();
    }

    /** Counts the records in a folder. */
    private long written(CorpusOutput folder) {
        return spark.read()
                .schema(new StructType().add("value", DataTypes.StringType))
                .format(source())
                .load(folder.pattern())
                .count();
    }

    private void verify(long expected) throws IOException {
        long found = written(output);
        if (found != expected) {
            throw new IOException(output + ": " + found + " records in the output (expected " + expected
                    + "); nothing was deleted. Check the output committer and run again into a new folder");
        }
    }

    /** Returns the model with what it has learned from the corpus, reusing that of an interrupted run. */
    private Model learned(SiteLearning learning, List<Slice> slices, StructType columns, @Nullable ParquetCorpus tables)
            throws IOException {
        Optional<Model> stored = output.model();
        if (stored.isPresent()) {
            return stored.get();
        }
        Model learned = tables != null
                ? tables.reading(() -> learning.learn(tables.scan(slices, columns), model, context))
                : learning.learn(scan(slices), model, context);
        output.model(learned);
        return learned;
    }

    private ArticleScan scan(List<Slice> slices) {
        return (schema, mapper) -> spark.createDataFrame(
                context.parallelize(slices, slices.size()).flatMap(RecordRows.mapped(reader, mapper)), schema);
    }

    /** Describes the run: a heading, the command, the slices per batch and the input columns. */
    private String[] plan(String command, List<Slice> slices, @Nullable ParquetCorpus tables) throws IOException {
        String[] old = output.plan().split("\n", -1);
        if (old.length > 1) {
            output.requireSame(PLAN + command, old[0] + old[1]);
            return old;
        }
        StructType columns = tables != null ? tables.columns() : members(slices);
        int size = SLICES_A_CORE * Math.max(1, context.defaultParallelism());
        String[] plan = {PLAN, command, Integer.toString(size), columns.json()};
        output.plan(String.join("\n", plan));
        return plan;
    }

    private TaskReport batch(
            int number, int first, List<Slice> slices, StructType columns, @Nullable ParquetCorpus tables)
            throws IOException {
        String counts = output.counts(number);
        TaskReport report = TaskReport.ofCounts(counts);
        if (counts.isEmpty()) {
            List<TaskReport> reports = tables != null
                    ? tables.reading(() -> write(number, of -> tables.classified(slices, columns, model, of)))
                    : write(number, of -> rows(slices, columns, of));
            reports.forEach(report::add);
        }
        output.place(number, tables != null ? number + "-" : "", tables != null ? 0 : first, report.counts(), rejects);
        return report;
    }

    /** Writes the rows of a batch and returns what its tasks have reported. */
    private List<TaskReport> write(int batch, Function<CollectionAccumulator<TaskReport>, Dataset<Row>> rows) {
        CollectionAccumulator<TaskReport> reports = spark.sparkContext().collectionAccumulator("reports");
        Dataset<Row> table = rows.apply(reports);
        Column[] values = format.equals("json") ? new Column[] {JsonLines.of(table)} : visible(table);
        DataFrameWriter<Row> writer = rejects == null
                ? table.select(values).write()
                : table.select(withRejection(values, table)).write().partitionBy(CorpusOutput.REJECTED);
        writer.mode(SaveMode.Overwrite).format(source()).save(output.work(batch).toString());
        return reports.value();
    }

    /** Selects the columns of a table, without the spans unless they were requested. JSON omits them as null. */
    private Column[] visible(Dataset<Row> table) {
        return Stream.of(table.columns())
                .limit(table.columns().length - (model.value().hasSpans() ? 0L : 1L))
                .map(JsonLines::column)
                .toArray(Column[]::new);
    }

    private static Column[] withRejection(Column[] values, Dataset<Row> table) {
        Column rejected = RowClassifier.isDroppedAsOffTopic(table).as(CorpusOutput.REJECTED);
        return Stream.concat(Stream.of(values), Stream.of(rejected)).toArray(Column[]::new);
    }

    private String source() {
        return format.equals("json") ? "text" : format;
    }

    /** Reads records with the command line's readers. */
    private Dataset<Row> rows(List<Slice> slices, StructType members, CollectionAccumulator<TaskReport> reports) {
        Dataset<Row> records = spark.createDataFrame(
                context.parallelize(slices, slices.size()).flatMap(RecordRows.classified(reader, model, reports)),
                RecordRows.COLUMNS);
        if (members.length() > 0) {
            records = records.withColumn("members", functions.from_json(functions.col("members"), members));
        }
        List<Column> columns = new ArrayList<>(List.of(functions.col("id"), functions.col("text")));
        Stream.of(members.fieldNames())
                .map(name -> functions.col("members").getField(name))
                .forEach(columns::add);
        Stream.of(RowClassifier.COLUMNS.fieldNames()).map(functions::col).forEach(columns::add);
        return records.select(columns.toArray(Column[]::new))
                .toDF(RowClassifier.besides(members).fieldNames());
    }

    /** Infers the columns of JSON objects and tables. Reads all objects, and one row of each table. */
    private StructType members(List<Slice> slices) {
        JavaRDD<String> members = RecordRows.objects(context.parallelize(slices, slices.size()), reader);
        StructType found = typesOfLines(slices)
                .orElseGet(() -> spark.read()
                        .json(spark.createDataset(members.rdd(), Encoders.STRING()))
                        .schema());
        return withoutReplaced(ExactNumbers.preserve(found, members));
    }

    private StructType withoutReplaced(StructType columns) {
        return new StructType(Stream.of(columns.fields())
                .filter(column -> !RowClassifier.replaces(options, column.name()))
                .toArray(StructField[]::new));
    }

    /** Uses Spark's faster schema inference, for files that were split at lines with one object each. */
    private Optional<StructType> typesOfLines(List<Slice> slices) {
        if (!slices.stream().allMatch(Slice::isPart)) {
            return Optional.empty();
        }
        // A longer line is a failed record, and may not fit in memory.
        StructType found = spark.read()
                .option(LineRecordReader.MAX_LINE_LENGTH, options.largestRecord())
                .json(Slice.filesOf(slices).map(SliceReader::pattern).toArray(String[]::new))
                .schema();
        boolean broken = List.of(found.fieldNames()).contains(spark.conf().get("spark.sql.columnNameOfCorruptRecord"));
        return broken ? Optional.empty() : Optional.of(found);
    }
}

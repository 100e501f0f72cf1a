package org.parasift.spark;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.hadoop.mapreduce.lib.input.LineRecordReader;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SaveMode;
import org.apache.spark.sql.catalyst.CatalystTypeConverters;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.classic.SparkSession;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.util.CollectionAccumulator;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.features.LineMemory;
import org.parasift.io.document.Format;
import org.parasift.io.document.ReadOptions;
import org.parasift.train.corpus.InputException;
import scala.Function1;

/** Judges a corpus batch by batch, from the driver. */
final class CorpusRun {
    /** So many slices a core are in a batch: few enough that little is lost, enough that few jobs are needed. */
    private static final int SLICES_A_CORE = 8;

    /** The tasks of the next batch fill the cores that the last ones of a batch leave free. */
    private static final int BATCHES_AT_A_TIME = 2;

    private static final String PLAN = "parasift spark 1";

    private final SparkSession spark;
    private final JavaSparkContext context;
    private final ReadOptions options;
    private Broadcast<SharedModel> model;
    private final SliceReader reader;
    private final CorpusOutput output;
    private final String format;
    private final Folders folders;

    /**
     * A run.
     *
     * @param format {@code parquet} or {@code json}
     * @param folders of the files
     */
    CorpusRun(
            SparkSession spark,
            ReadOptions options,
            Broadcast<SharedModel> model,
            CorpusOutput output,
            String format,
            Folders folders) {
        this.spark = spark;
        this.context = JavaSparkContext.fromSparkContext(spark.sparkContext());
        this.options = options;
        this.model = model;
        this.output = output;
        this.format = format;
        this.folders = folders;
        this.reader = new SliceReader(spark.sparkContext(), options, folders.above());
    }

    /**
     * Judges all files, but for what an interrupted run has done.
     *
     * @param size of a slice, in bytes
     * @param siteMemory whether lines that recur on a site are counted first, and speak against themselves
     * @param command what must be the same for that: inputs, options and model, on one line
     */
    TaskReport run(List<CorpusFile> files, long size, boolean siteMemory, String command) throws IOException {
        boolean parquet = files.get(0).isParquet();
        if (files.stream().anyMatch(file -> file.isParquet() != parquet)) {
            throw new InputException(
                    files.get(0).name(), 0, "Parquet among files of other kinds", "a run for each of both");
        }
        boolean lines = options.format().orElse(Format.JSONL) == Format.JSONL;
        List<Slice> slices = Slice.of(
                files,
                size,
                file -> lines ? LineCuts.cut(file, size, reader, context) : List.of(Slice.whole(List.of(file.name()))));
        ParquetCorpus tables = parquet ? new ParquetCorpus(spark, slices, options, folders, reader) : null;
        String[] plan = plan(command, slices, tables);
        int many = Integer.parseInt(plan[2]);
        StructType columns = (StructType) DataType.fromJson(plan[3]);
        if (siteMemory) {
            model = SharedModel.of(remembering(slices, columns, tables), spark);
        }
        ExecutorService threads = Executors.newFixedThreadPool(BATCHES_AT_A_TIME);
        try {
            List<Future<TaskReport>> batches = new ArrayList<>();
            for (int first = 0; first < slices.size(); first += many) {
                int from = first;
                List<Slice> batch = List.copyOf(slices.subList(from, Math.min(slices.size(), from + many)));
                batches.add(threads.submit(() -> batch(from / many, from, batch, columns, tables)));
            }
            TaskReport all = new TaskReport();
            for (Future<TaskReport> batch : batches) {
                all.add(batch.get());
            }
            output.complete(command);
            return all;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof InputException wrong) {
                throw wrong;
            }
            throw new IOException(String.valueOf(e.getCause()), e.getCause());
        } finally {
            threads.shutdownNow();
        }
    }

    /** The model with a memory of the lines that recur on the sites of the corpus; an interrupted run has left it. */
    private Model remembering(List<Slice> slices, StructType columns, @Nullable ParquetCorpus tables)
            throws IOException {
        Optional<Model> left = output.model();
        if (left.isPresent()) {
            return left.get();
        }
        Model plain = model.value().classifier().model();
        LineMemory recurring = tables != null
                ? tables.reading(() -> SiteLines.recurring(tables.lines(slices, columns, model, reports()), plain))
                : SiteLines.recurring(
                        spark.createDataFrame(
                                context.parallelize(slices, slices.size()).flatMap(new LineRows(reader, model)),
                                SiteLines.COLUMNS),
                        plain);
        Model remembering = plain.with(plain.knowledge().adding(recurring));
        output.model(remembering);
        return remembering;
    }

    private CollectionAccumulator<TaskReport> reports() {
        return spark.sparkContext().collectionAccumulator("reports");
    }

    /** What the run is: a heading, the command, the number of slices a batch, and the columns that come in. */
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
                    ? tables.reading(() -> write(number, of -> tables.judged(slices, columns, model, of)))
                    : write(number, of -> rows(slices, columns, of));
            reports.forEach(report::add);
        }
        output.place(number, tables != null ? number + "-" : "", tables != null ? 0 : first, report.counts());
        return report;
    }

    /** Writes the rows of a batch and returns what its tasks have reported. */
    private List<TaskReport> write(int batch, Function<CollectionAccumulator<TaskReport>, Dataset<Row>> rows) {
        CollectionAccumulator<TaskReport> reports = reports();
        rows.apply(reports)
                .write()
                .mode(SaveMode.Overwrite)
                .format(format)
                .save(output.work(batch).toString());
        return reports.value();
    }

    /** The records of files that are read as on the command line. */
    private Dataset<Row> rows(List<Slice> slices, StructType members, CollectionAccumulator<TaskReport> reports) {
        // createDataFrame() generates code for this and starts Scala's reflection, for which the first tasks wait.
        Function1<Object, Object> internal = CatalystTypeConverters.createToCatalystConverter(RecordRows.COLUMNS);
        JavaRDD<InternalRow> judged = context.parallelize(slices, slices.size())
                .flatMap(new RecordRows(reader, model, reports))
                .map(row -> (InternalRow) internal.apply(row));
        Dataset<Row> records = spark.internalCreateDataFrame(judged.rdd(), RecordRows.COLUMNS, false);
        if (members.length() > 0) {
            records = records.withColumn("members", functions.from_json(functions.col("members"), members));
        }
        List<Column> columns = new ArrayList<>(List.of(functions.col("id"), functions.col("text")));
        Stream.of(members.fieldNames())
                .map(name -> functions.col("members").getField(name))
                .forEach(columns::add);
        Stream.of(ArticleJudge.COLUMNS.fieldNames()).map(functions::col).forEach(columns::add);
        return records.select(columns.toArray(Column[]::new))
                .toDF(ArticleJudge.besides(members).fieldNames());
    }

    /** The columns that members of JSON objects and those of tables need. All objects are read for it, and one row a table. */
    private StructType members(List<Slice> slices) {
        StructType found = typesOfLines(slices).orElseGet(() -> {
            JavaRDD<String> members = context.parallelize(slices, slices.size()).flatMap(new Members(reader));
            return spark.read()
                    .json(spark.createDataset(members.rdd(), Encoders.STRING()))
                    .schema();
        });
        StructType others = new StructType();
        for (var column : found.fields()) {
            others = ArticleJudge.replaces(options, column.name()) ? others : others.add(column);
        }
        return others;
    }

    /** What Spark's own reader finds, which is faster, where files have been cut at lines and each line is an object. */
    private Optional<StructType> typesOfLines(List<Slice> slices) {
        if (!slices.stream().allMatch(Slice::isPart)) {
            return Optional.empty();
        }
        // A longer line is a bad record, and may be longer than memory has room for.
        StructType found = spark.read()
                .option(LineRecordReader.MAX_LINE_LENGTH, options.largestRecord())
                .json(files(slices))
                .schema();
        boolean broken = List.of(found.fieldNames()).contains(spark.conf().get("spark.sql.columnNameOfCorruptRecord"));
        return broken ? Optional.empty() : Optional.of(found);
    }

    private static String[] files(List<Slice> slices) {
        return slices.stream()
                .flatMap(slice -> slice.files().stream())
                .distinct()
                .map(SliceReader::pattern)
                .toArray(String[]::new);
    }
}

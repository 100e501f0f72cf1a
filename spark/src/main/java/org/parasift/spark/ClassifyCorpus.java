package org.parasift.spark;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.hadoop.conf.Configuration;
import org.apache.spark.SparkConf;
import org.apache.spark.sql.SparkSession;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.cli.common.Console;
import org.parasift.cli.common.ExitCode;
import org.parasift.cli.common.LearningSummary;
import org.parasift.cli.common.NoModelException;
import org.parasift.cli.common.Program;
import org.parasift.cli.common.options.ArticleOptions;
import org.parasift.cli.common.options.MarkdownOption;
import org.parasift.cli.common.options.MarkupOptions;
import org.parasift.cli.common.options.ModelOption;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.cli.common.options.ReadingOptions;
import org.parasift.cli.common.options.RescueOptions;
import org.parasift.cli.common.options.WholeLinesOption;
import org.parasift.io.internal.columns.ColumnChooser;
import org.parasift.io.internal.columns.ColumnRequest;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.job.ModelFingerprint;
import org.parasift.io.internal.markup.MarkupChoice;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.stream.Notices;
import org.parasift.io.internal.template.TemplateCoverage;
import org.parasift.io.internal.write.Rescue;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Classifies and cleans a corpus on a Spark cluster or on the local machine. */
@Command(
        name = "spark",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        header = "Classifies and cleans a corpus on Apache Spark.",
        footer = """
                Writes one row per record: id, text, the other input columns, paragraphs (index, start, end, label, \
                probability, decision), cleaned, removed, outcome, status, reason, the topic and page metadata. A \
                record that cannot be processed has the status error, and the exit code is then 1.

                Examples:
                  ./parasift spark crawl/ classified/
                  ./parasift spark 'crawl/*.warc.gz' classified/ --resume
                  spark-submit --class org.parasift.spark.ClassifyCorpus parasift-spark.jar hdfs:///in hdfs:///out""")
public final class ClassifyCorpus implements Callable<Integer> {
    /** The output formats. */
    enum To {
        /** Parquet. */
        PARQUET,
        /** One JSON object per line. */
        JSONL
    }

    private final Console console;

    @Parameters(
            arity = "2..*",
            paramLabel = "IN... OUT",
            hideParamSyntax = true,
            description = "Input files, folders or glob patterns, then the output folder. Any Hadoop path is accepted.")
    private List<String> names = new ArrayList<>();

    @Mixin
    private final ArticleOptions articles =
            new ArticleOptions(Math.min(RowClassifier.LARGEST, ReadSettings.DEFAULT.largestRecord()));

    @Mixin
    private final ModelOption model = new ModelOption();

    @Mixin
    private final MarkupOptions markup = new MarkupOptions();

    @Mixin
    private final RescueOptions rescueOptions = new RescueOptions();

    @Mixin
    private final WholeLinesOption wholeLines = new WholeLinesOption();

    @Mixin
    private final MarkdownOption markdown = new MarkdownOption();

    @Option(
            names = "--spans",
            description = "Add the column spans, with the index, start, end, reason and text of each removed paragraph"
                    + " or segment.")
    private boolean spans;

    @Option(
            names = "--skip-off-topic",
            description = "Leave off-topic articles out instead of writing them with an empty cleaned text.")
    private boolean skipOffTopic;

    @Option(
            names = "--rejects",
            paramLabel = "FOLDER",
            description =
                    "With --skip-off-topic, write the rows of those articles to FOLDER, on the output's file system.")
    private @Nullable String rejects;

    @Option(
            names = "--learn-templates",
            description = "First find the lines that recur on each site, and remove those that are boilerplate."
                    + " They are saved as OUT/_templates.csv. The rows of a --templates file take precedence.")
    private boolean learnTemplates;

    @Option(
            names = "--to",
            paramLabel = "OUT-FORMAT",
            defaultValue = "parquet",
            preprocessor = MarkdownOption.NotAFormat.class,
            description = "parquet or jsonl (default: parquet).")
    private To to = To.PARQUET;

    @Option(
            names = "--part-size",
            paramLabel = "SIZE",
            converter = OptionValues.Size.class,
            description =
                    "Input size per output file, where files can be split (default: 1/16 of the input, at most 64m).")
    private long partSize;

    @Option(names = "--resume", description = "Continue an interrupted run.")
    private boolean resume;

    @Spec
    private @Nullable CommandSpec spec;

    /** The rows of the {@code --templates} file, once the model has been read. */
    private SiteTemplates templateFile = SiteTemplates.NONE;

    private ClassifyCorpus(Console console) {
        this.console = console;
    }

    /**
     * Runs the job, from {@code spark-submit} or {@code ./parasift spark}.
     *
     * @param args the inputs, the output folder and any options
     */
    public static void main(String[] args) {
        int code = run(Console.ofProcess(), args);
        if (code != ExitCode.DONE) {
            System.exit(code);
        }
    }

    /** Runs with these arguments and returns the exit code. */
    static int run(Console console, String... args) {
        List<String> verb = new ArrayList<>(List.of("spark"));
        verb.addAll(List.of(args));
        return new Program(console, _ -> false).run(List.of(new ClassifyCorpus(console)), verb.toArray(String[]::new));
    }

    @Override
    public Integer call() throws IOException {
        if (rejects != null && !skipOffTopic) {
            throw new ParameterException(
                    Objects.requireNonNull(spec).commandLine(), "--rejects requires --skip-off-topic");
        }
        requireVersion(org.apache.spark.package$.MODULE$.SPARK_VERSION());
        boolean own = SparkSession.getDefaultSession().isEmpty();
        SparkSession spark =
                SparkSession.builder().config(local(new SparkConf())).getOrCreate();
        try {
            // Members of JSON objects may differ in letter case alone.
            spark.conf().set("spark.sql.caseSensitive", "true");
            // NanoTimestamps converts these integers.
            spark.conf().set("spark.sql.legacy.parquet.nanosAsLong", "true");
            // The default, INT96, loses the time zone flag and overflows in other readers.
            spark.conf().set("spark.sql.parquet.outputTimestampType", "TIMESTAMP_MICROS");
            Model read = readModel(spark);
            MarkupChoice pages = markup.read(model, read);

            model.cleaningRefusal().ifPresent(message -> {
                throw new NoModelException(message);
            });
            if (skipOffTopic && read.judgesSubject() && NewsModel.topicOf(read).isEmpty()) {
                throw new NoModelException(
                        model.shown() + ": --skip-off-topic requires a topic model (use the built-in model)");
            }
            if (learnTemplates) {
                model.requireTemplateSupport(read);
            }
            return run(spark, read, pages);
        } finally {
            if (own) {
                spark.stop();
            }
        }
    }

    /** Reads the model and applies its options. The model and the template file can be on any Hadoop file system. */
    private Model readModel(SparkSession spark) throws IOException {
        // ModelOption would look for the template file on the local disk only.
        Objects.requireNonNull(spec).findOption("--templates").setValue(null);
        Model read =
                model.read(console, file -> SharedModel.read(typed("--model").orElseThrow(), spark));
        Optional<String> templates = typed("--templates");
        if (templates.isEmpty()) {
            return read;
        }
        model.requireTemplateSupport(read);
        templateFile = SharedModel.readTemplates(templates.get(), spark, console::complain);
        return read.withTemplates(read.templates().plus(templateFile));
    }

    /** Returns an option's value as it was typed, because a {@code Path} collapses the slashes of {@code hdfs://host}. */
    private Optional<String> typed(String option) {
        return Objects.requireNonNull(spec).findOption(option).stringValues().stream()
                .reduce((earlier, later) -> later);
    }

    /** Defaults to a local master that is not reachable from other machines. */
    private static SparkConf local(SparkConf conf) {
        if (conf.get("spark.master", "local").startsWith("local")) {
            conf.setIfMissing("spark.master", "local[*]")
                    .setIfMissing("spark.driver.bindAddress", "127.0.0.1")
                    .setIfMissing("spark.driver.host", "127.0.0.1")
                    .setIfMissing("spark.ui.enabled", "false");
        }
        return conf.setIfMissing("spark.app.name", "parasift");
    }

    private int run(SparkSession spark, Model read, MarkupChoice pages) throws IOException {
        Configuration configuration = spark.sparkContext().hadoopConfiguration();
        String out = names.getLast();
        CorpusOutput output = CorpusOutput.open(out, configuration, resume);
        CorpusOutput skipped = skipOffTopic ? output.rejects(rejects, configuration, resume) : null;
        Rescue rescue = rescueOptions.read();
        Notices notices = new Notices();
        List<CorpusFile> files = CorpusFile.find(names.subList(0, names.size() - 1), configuration, notices);
        console.tell(notices, 0);
        ReadSettings requested =
                articles.readOptions().forModel(read.manifest()).withMarkdown(markdown.isSet());
        ColumnRequest request =
                ColumnRequest.of(requested, ReadingOptions.given(Objects.requireNonNull(spec)), Map.of(), true);
        ColumnChooser columns = new ColumnChooser(
                        request, requested, same -> same, notes -> notes.lines().forEach(console::complain))
                .examine(CorpusTables.first(files, requested, configuration));
        if (!columns.isShared()) {
            throw new IOException("the files need different columns (expected a separate run for each kind of file,"
                    + " or --text-column)");
        }
        ReadSettings options = columns.forFiles();
        String command = (options + " " + partSize + " " + learnTemplates + " " + to + " "
                        + ModelFingerprint.of(read) + pages.text() + rescue.text() + wholeLines.text()
                        + (spans ? " spans" : "")
                        + (skipOffTopic ? " skip " + rejects : "") + " " + CorpusFile.checksum(files))
                .replace('\n', ' ');
        if (output.isComplete(command)) {
            console.say("done      nothing to resume in " + out + ", which is complete");
            return ExitCode.DONE;
        }
        output.restrictTo(files);
        if (skipped != null && rejects != null) {
            skipped.restrictTo(files);
        }
        // Loaded with -m, the saved model then classifies web pages as the built-in one does.
        Model shared = learnTemplates && model.isBuiltIn() ? read.withBuiltInMarkup() : read;
        TemplateCoverage coverage = new TemplateCoverage(typed("--templates").orElse(""), templateFile, List.of());
        CorpusRun run = new CorpusRun(
                spark,
                options.withEmptyRows(true),
                !columns.hasNotesOnFiles(),
                SharedModel.of(
                        shared,
                        pages,
                        rescue,
                        coverage.sites(),
                        CleaningOption.of(wholeLines.isSet(), spans, markdown.isSet()),
                        spark),
                output,
                skipped,
                to == To.PARQUET ? "parquet" : "json",
                files);
        SiteLearning learning = learnTemplates
                ? new SiteLearning(templateFile, result -> LearningSummary.print(result, console))
                : null;
        TaskReport report = run.run(partSize > 0 ? partSize : Slice.size(files), learning, command);
        console.tell(report.notices, report.replaced);
        report.reasons.forEach(console::complain);
        report.outcomes.messages(read, skipOffTopic).forEach(console::complain);
        coverage.warn(report.sites, console::complain);
        console.counts().add(report.records);
        report.failed.forEach(console.counts()::fail);
        rescue.warnings(report.rescuedIds).forEach(console::complain);
        console.counts()
                .tell(
                        skipOffTopic
                                ? "; " + NumberFormats.count(report.skipped, "off-topic article") + " left out"
                                : "");
        boolean toleratesFailures = articles.lenient() && !articles.strict() && !report.notices.hasUnreadRest();
        return report.failed.isEmpty() || toleratesFailures ? ExitCode.DONE : ExitCode.BAD_INPUT;
    }

    static void requireVersion(String version) throws IOException {
        if (version.matches("([0-3]|4\\.[01])\\..*")) {
            throw new IOException(
                    "Spark " + version + " is not supported (expected Spark 4.2 or newer with Scala 2.13)");
        }
    }
}

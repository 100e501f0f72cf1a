package org.parasift.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.parasift.bench.jmh.Catalog;
import org.parasift.bench.jmh.JmhResults;
import org.parasift.bench.jmh.Profile;
import org.parasift.bench.report.BenchException;
import org.parasift.bench.report.Report;
import org.parasift.bench.report.Reports;
import org.parasift.bench.report.RunInfo;
import org.parasift.bench.report.Sizes;
import org.parasift.bench.text.BenchText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** Runs JMH benchmarks and writes their report. */
@Command(
        name = "parasift bench",
        description = "Benchmarks Parasift against other libraries and writes JSON, Markdown and HTML reports. "
                + "Without a command, runs the JMH benchmarks.",
        subcommands = {
            AccuracyCommand.class,
            ArticlesCommand.class,
            EndToEndCommand.class,
            InterfacesCommand.class,
            MultiLabelCommand.class,
            ReleaseCommand.class,
            RenderCommand.class,
            SparkCommand.class,
            TribuoCommands.Train.class,
            TribuoCommands.Predict.class
        },
        usageHelpAutoWidth = true,
        footerHeading = "%nSystem properties (set them in PARASIFT_JAVA_OPTS):%n",
        footer = {
            "  -Dbench.articles=FILE  JSON Lines articles for the builtin, clean and network benchmarks",
            "  -Dbench.pages=FILE     JSON Lines with an html field for the pages benchmark",
            "  -Dbench.corpus=FILE    text that replaces the generated English",
            "",
            "Exit codes: 0 success; 1 regression, invalid input or I/O error; 2 usage error.",
            "",
            "Examples:",
            "  parasift bench --list",
            "  parasift bench tokenizers --quick",
            "  parasift bench tokenizers --text news.txt",
            "  parasift bench tokenizers.lucene tokenizers.parasift --forks 3",
            "  parasift bench tokenizers --against old.json"
        })
final class BenchCommand extends BaseCommand {
    private static final String TEXT_BENCHMARKS = "(?i)(tokenizers|foldhash|shapes|limits)(\\..*)?";

    @Parameters(
            paramLabel = "NAME",
            arity = "0..*",
            description = "A group (token), a class (tokenizers) or a method (tokenizers.lucene); see --list. "
                    + "Default: all benchmarks.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--list", description = "List the benchmarks and exit.")
    private boolean list;

    @Option(names = "--quick", description = "Run a smoke test: one fork, short iterations and small inputs.")
    private boolean quick;

    @Option(
            names = "--text",
            paramLabel = "FILE",
            description = "Measure the tokenizers on this text file as well as on generated text. Each line is a "
                    + "paragraph.")
    private @Nullable Path text;

    @Option(
            names = "--forks",
            paramLabel = "N",
            description = "JVM forks per benchmark. Default: 5, or 1 with --quick.")
    private @Nullable Integer forks;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Output folder. Default: bench/target/reports. Use bench/reports to publish.")
    private @Nullable Path out;

    @Mixin
    private ComparisonOptions comparison = new ComparisonOptions();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help and exit.")
    @SuppressWarnings("UnusedVariable") // picocli acts on it
    private boolean help;

    @Override
    public Integer call() throws IOException {
        Catalog catalog = new Catalog();
        if (list) {
            terminal().print(catalog.list());
            terminal().flush();
            return 0;
        }
        comparison.requireFactorOfOne(this);
        check(forks == null || forks >= 1, "--forks " + forks + ": expected at least 1");
        if (text != null && names.isEmpty()) {
            names.add("tokenizers");
        }
        check(
                text == null || names.stream().allMatch(name -> name.matches(TEXT_BENCHMARKS)),
                "--text applies only to tokenizers, foldhash, shapes and limits");
        List<String> includes;
        try {
            includes = catalog.includes(names);
        } catch (BenchException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage());
        }
        Report before = comparison.earlier();
        Report report = measure(includes);
        Reports.in(out, false).write(stem(), report, terminal(), this::warn);
        return comparison.compare(before, report, terminal());
    }

    private Report measure(List<String> includes) throws IOException {
        Profile standard = quick ? Profile.QUICK : Profile.FULL;
        Profile profile = forks == null ? standard : standard.withForks(forks);
        String corpus = System.getProperty("bench.corpus", "");
        String articles = System.getProperty("bench.articles", "");
        String pages = System.getProperty("bench.pages", "");
        int bytes = Integer.getInteger("bench.bytes", profile.bytes());
        String input = (corpus.isEmpty()
                        ? "text generated from the seed articles, " + Sizes.of(bytes)
                        : describe(Path.of(corpus)))
                + (text == null ? "" : ", and " + describe(text))
                + ", one paragraph per call; 1 MB is 10^6 bytes of UTF-8"
                + (articles.isEmpty()
                        ? ""
                        : "; articles from " + Path.of(articles).getFileName())
                + (pages.isEmpty() ? "" : "; web pages from " + Path.of(pages).getFileName());
        String title = names.isEmpty() ? "everything" : String.join(", ", names);
        RunInfo run = RunInfo.here(title, Reports.root(), String.join(" ", Profile.JVM_ARGS), profile.text(), input);
        Map<String, String> properties = new LinkedHashMap<>();
        properties.put("bench.bytes", Integer.toString(bytes));
        properties.put("bench.corpus", corpus);
        properties.put("bench.articles", articles);
        properties.put("bench.pages", pages);
        List<Map<String, String>> variants = new ArrayList<>(List.of(properties));
        if (text != null) {
            Map<String, String> own = new LinkedHashMap<>(properties);
            own.put("bench.corpus", text.toString());
            own.put(JmhResults.VARIANT, String.valueOf(text.getFileName()));
            variants.add(own);
        }
        Report report = profile.measure(includes, checkLoad(run), variants, this::say);
        // Another program may have started in the meantime.
        return new Report(checkLoad(report.run()), report.measurements(), report.raw());
    }

    /** Reads the file once before any fork starts, so that a problem with it is reported immediately. */
    private static String describe(Path file) throws IOException {
        List<String> paragraphs = BenchText.read(file);
        return file.getFileName() + ", " + Sizes.of(BenchText.utf8Bytes(paragraphs));
    }

    /** Names the report, for example {@code tokenizers-scripts-jdk25}. Repeating a run overwrites its report. */
    private String stem() {
        String what = names.isEmpty() ? "all" : String.join("-", names);
        if (text != null) {
            what = names.stream()
                            .map(name -> name.split("\\.", 2)[0] + "-")
                            .distinct()
                            .collect(Collectors.joining())
                    + String.valueOf(text.getFileName()).replaceFirst("(?<=.)\\..*", "");
        }
        return what.toLowerCase(Locale.ROOT) + "-jdk" + Runtime.version().feature() + (quick ? "-quick" : "");
    }
}

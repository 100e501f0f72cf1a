package org.parasift.bench;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.parasift.bench.process.CleanRun;
import org.parasift.bench.process.ProcessRun;
import org.parasift.bench.process.StartRun;
import org.parasift.bench.report.Measurement;
import org.parasift.bench.report.Report;
import org.parasift.bench.report.RunInfo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Compares the speed of cleaning with that of another version. */
@Command(
        name = "release",
        header = "Compares the speed of cleaning with that of another version.",
        description = "Measures one thread of the library with JMH, and the clean command on a corpus and on one"
                + " article, and the start-up time of the launchers. Each version uses its own built-in model.",
        footer = {
            "  parasift bench release ../parasift-0.3.0 --articles articles.jsonl.gz",
            "  parasift bench release --start-up ../parasift-0.3.0/parasift"
        })
final class ReleaseCommand extends BaseCommand {
    private static final int START_UP_ROUNDS = 9;

    /** The time that a launcher may take to store its class archive in the background. */
    private static final Duration ARCHIVE_TIME = Duration.ofSeconds(20);

    @Parameters(
            paramLabel = "CHECKOUT",
            arity = "0..1",
            description = "Source folder of the other version, 0.2.0 or later.")
    private @Nullable Path checkout;

    @Option(
            names = "--articles",
            paramLabel = "FILE",
            description = "JSON Lines with a text field, optionally compressed. JMH uses the first 2,000.")
    private @Nullable Path articleFile;

    @Option(
            names = "--start-up",
            paramLabel = "LAUNCHER",
            arity = "0..*",
            description = "Print only the start-up times, of this version and of these launchers of any version."
                    + " Needs no CHECKOUT or articles, and writes no report.")
    private @Nullable List<String> launchers;

    @Option(names = "--quick", description = "Run a smoke test. Its results are not meaningful.")
    private boolean quick;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Output folder. Default: bench/reports, or bench/target/reports with --quick.")
    private @Nullable Path out;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (launchers != null) {
            check(
                    checkout == null && articleFile == null && out == null,
                    "--start-up takes no CHECKOUT, --articles or --out");
            printStartUp(launchers);
        } else if (checkout != null && articleFile != null) {
            compare(checkout, articleFile);
        } else {
            throw new ParameterException(spec.commandLine(), "expected CHECKOUT and --articles, or --start-up");
        }
        return 0;
    }

    private void printStartUp(List<String> others) throws IOException, InterruptedException {
        StartRun run = new StartRun(Reports.root().toAbsolutePath(), others);
        terminal().print(run.table(quick ? 1 : START_UP_ROUNDS, quick ? Duration.ZERO : ARCHIVE_TIME, this::say));
        terminal().flush();
    }

    private void compare(Path other, Path articles) throws IOException {
        check(Files.isExecutable(other.resolve("parasift")), other + ": no parasift launcher in this folder");
        check(Files.isRegularFile(articles), "--articles " + articles + ": no such file");
        Profile profile = quick ? Profile.QUICK : Profile.FULL;
        String label = version(other.toAbsolutePath());
        RunInfo info = RunInfo.here(
                "clean",
                Reports.root(),
                "JMH: " + String.join(" ", Profile.JVM_ARGS) + "; programs: their launchers' defaults",
                profile.text() + "; programs run in " + profile.forks() + " interleaved rounds",
                articles.getFileName() + ", decompressed; JMH uses its first 2,000 articles");
        Report programs = new CleanRun(Reports.root().toAbsolutePath(), other.toAbsolutePath(), label)
                .run(info, articles, profile.forks(), this::say);
        Report library =
                profile.measure(new Catalog().includes(List.of("clean")), info, libraryVariants(other, articles));

        List<Measurement> all = new ArrayList<>();
        all.add(renamed(library.measurements().get(0), "parasift", "Parasift", true));
        all.add(renamed(library.measurements().get(1), "other", label, false));
        all.addAll(programs.measurements());
        ObjectNode raw = JsonNodeFactory.instance.objectNode();
        raw.set("jmh", library.raw());
        raw.set("programs", programs.raw());
        String stem = "release-jdk" + Runtime.version().feature();
        Reports.in(out, !quick).write(stem, new Report(info, all, raw), terminal());
    }

    /** Returns a name such as {@code version 0.3.0}. */
    private static String version(Path checkout) throws IOException {
        Path printed = Files.createTempFile("parasift-bench", ".txt");
        try {
            ProcessRun.of(List.of(checkout.resolve("parasift").toString(), "--version"), printed);
            return Files.readString(printed).replaceFirst("(?s)\\D*(\\S+).*", "version $1");
        } finally {
            Files.delete(printed);
        }
    }

    /** Returns the system properties of the forks for this version and for the other. */
    private static List<Map<String, String>> libraryVariants(Path other, Path articles) {
        return List.of(Reports.root(), other).stream()
                .map(checkout -> Map.of(
                        "bench.articles", articles.toString(),
                        "bench.jar", checkout.resolve(CleanRun.JAR).toString()))
                .toList();
    }

    private static Measurement renamed(Measurement m, String name, String label, boolean ours) {
        return new Measurement(
                m.group(),
                m.question(),
                name,
                label,
                ours,
                m.unit(),
                m.value(),
                m.low(),
                m.high(),
                m.items(),
                m.itemsPerSecond(),
                m.bytesPerOp(),
                m.bytesPerItem(),
                m.more());
    }
}

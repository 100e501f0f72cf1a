package org.parasift.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;
import org.parasift.bench.internal.GarbageCollector;
import org.parasift.bench.report.BenchException;
import org.parasift.bench.report.JmhResults;
import org.parasift.bench.report.Report;
import org.parasift.bench.report.RunInfo;
import org.parasift.bench.text.BenchText;

/**
 * The length and number of a benchmark's runs, and how JMH is run.
 *
 * <p>The heap is fixed and touched before the run and the collector is a plain one: without that, errors of tokenizer
 * benchmarks reached 50 to 290 %. Five forks, because one virtual machine differs from the next by how it happened to
 * compile; few iterations, because inside one they differ little. Benchmarks take turns, fork by fork: the speed of a
 * shared machine drifts by a third within minutes, and that has to hit all of them alike.
 *
 * @param forks virtual machines a benchmark
 * @param warmups iterations thrown away, each {@code millis} long
 * @param iterations iterations kept
 * @param millis of one iteration
 * @param bytes of text read a call
 */
record Profile(int forks, int warmups, int iterations, int millis, int bytes) {
    static final List<String> JVM_ARGS = List.of(
            "-Xms2g",
            "-Xmx2g",
            "-Xmn400m",
            GarbageCollector.inheritedOr("-XX:+UseParallelGC"),
            "-XX:+AlwaysPreTouch",
            "-Dfile.encoding=UTF-8");

    /** For reports that are kept. */
    static final Profile FULL = new Profile(5, 2, 3, 1000, BenchText.STANDARD_BYTES);

    /** A smoke test; its figures mean little. */
    static final Profile QUICK = new Profile(1, 2, 3, 300, 2_000_000);

    Profile withForks(int number) {
        return new Profile(number, warmups, iterations, millis, bytes);
    }

    String text() {
        return String.format(
                Locale.ROOT,
                "JMH throughput, %d fork%s, %d warm-up and %d measured iterations of %s s each, one thread",
                forks,
                forks == 1 ? "" : "s in turns",
                warmups,
                iterations,
                millis % 1000 == 0 ? Integer.toString(millis / 1000) : Double.toString(millis / 1000.0));
    }

    /**
     * Runs benchmarks and makes a report of them.
     *
     * @param includes patterns of what to run, as JMH takes them
     * @param talk whether JMH reports its iterations on standard output
     * @param properties system properties of the measured virtual machines; those with an empty value are left out
     */
    Report measure(List<String> includes, RunInfo run, boolean talk, Map<String, String> properties)
            throws IOException {
        List<String> jvmArgs = new ArrayList<>(JVM_ARGS);
        jvmArgs.add("-Dsun.misc.unsafe.memory.access=allow"); // JMH uses Unsafe
        properties.forEach((name, value) -> {
            if (!value.isEmpty()) {
                jvmArgs.add("-D" + name + "=" + value);
            }
        });
        Path result = Files.createTempFile("parasift-bench", ".json");
        try {
            ChainedOptionsBuilder options = new OptionsBuilder()
                    .mode(Mode.Throughput)
                    .timeUnit(TimeUnit.SECONDS)
                    .forks(1)
                    .warmupIterations(warmups)
                    .warmupTime(TimeValue.milliseconds(millis))
                    .measurementIterations(iterations)
                    .measurementTime(TimeValue.milliseconds(millis))
                    .threads(1)
                    .jvmArgs(jvmArgs.toArray(new String[0]))
                    .addProfiler(GCProfiler.class)
                    .verbosity(talk ? VerboseMode.NORMAL : VerboseMode.SILENT)
                    .shouldFailOnError(true);
            includes.forEach(options::include);
            ResultFormatFactory.getInstance(ResultFormatType.JSON, result.toString())
                    .writeOut(inTurns(options.build()));
            return JmhResults.report(run, result);
        } catch (RunnerException e) {
            throw new BenchException("the run failed: " + e.getMessage(), e);
        } finally {
            Files.deleteIfExists(result);
        }
    }

    /** Runs one fork of every benchmark, then the next of each, and puts the forks of a benchmark together. */
    private List<RunResult> inTurns(Options oneFork) throws RunnerException {
        Map<String, List<BenchmarkResult>> byBenchmark = new LinkedHashMap<>();
        for (int fork = 0; fork < forks; fork++) {
            for (RunResult run : new Runner(oneFork).run()) {
                byBenchmark
                        .computeIfAbsent(run.getParams().id(), first -> new ArrayList<>())
                        .addAll(run.getBenchmarkResults());
            }
        }
        return byBenchmark.values().stream()
                .map(all -> new RunResult(all.get(0).getParams(), all))
                .toList();
    }
}

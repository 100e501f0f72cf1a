package org.parasift.bench.jmh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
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
import org.parasift.bench.process.GarbageCollector;
import org.parasift.bench.report.BenchException;
import org.parasift.bench.report.Report;
import org.parasift.bench.report.RunInfo;
import org.parasift.bench.text.BenchText;

/**
 * The length and number of JMH runs.
 *
 * <p>The heap is fixed and pre-touched and the collector is a simple one, because tokenizer benchmarks otherwise have
 * errors of 50% to 290%. JIT compilation differs more between forks than between iterations, so there are five forks
 * and few iterations. Forks are interleaved across benchmarks, because the speed of a shared machine can drift by a
 * third within minutes.
 *
 * @param forks JVMs per benchmark
 * @param warmups discarded iterations
 * @param iterations measured iterations
 * @param millis the length of one iteration
 * @param bytes the amount of text read per call
 */
public record Profile(int forks, int warmups, int iterations, int millis, int bytes) {
    public static final List<String> JVM_ARGS = List.of(
            "-Xms2g",
            "-Xmx2g",
            "-Xmn400m",
            GarbageCollector.inheritedOr("-XX:+UseParallelGC"),
            "-XX:+AlwaysPreTouch",
            "-Dfile.encoding=UTF-8");

    /** The profile of published reports. */
    public static final Profile FULL = new Profile(5, 2, 3, 1000, BenchText.STANDARD_BYTES);

    /** A smoke test whose results are not meaningful. */
    public static final Profile QUICK = new Profile(1, 2, 3, 300, 2_000_000);

    public Profile withForks(int number) {
        return new Profile(number, warmups, iterations, millis, bytes);
    }

    public String text() {
        String seconds = millis % 1000 == 0 ? Integer.toString(millis / 1000) : Double.toString(millis / 1000.0);
        return "JMH throughput, " + forks + (forks == 1 ? " fork, " : " forks (interleaved), ") + warmups
                + " warm-up and " + iterations + " measured iterations of " + seconds + " s each, one thread";
    }

    /**
     * Runs benchmarks and returns their report.
     *
     * @param includes JMH include patterns
     * @param variants sets of system properties, each of which runs every benchmark; empty values are omitted
     * @param say receives the progress, and the output of a fork that fails
     */
    public Report measure(List<String> includes, RunInfo run, List<Map<String, String>> variants, Consumer<String> say)
            throws IOException {
        JmhProgress progress =
                new JmhProgress(forks * variants.size() * Catalog.count(includes), say, System::nanoTime);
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
                    .addProfiler(GCProfiler.class)
                    .shouldFailOnError(true);
            includes.forEach(options::include);
            ResultFormatFactory.getInstance(ResultFormatType.JSON, result.toString())
                    .writeOut(interleaved(options.build(), variants, progress));
            return JmhResults.report(run, result);
        } catch (RunnerException e) {
            progress.printLog();
            throw new BenchException("the run failed: " + e.getMessage(), e);
        } finally {
            Files.deleteIfExists(result);
        }
    }

    /** Runs one fork of every benchmark and variant in each round, then merges the forks. */
    private List<RunResult> interleaved(Options oneFork, List<Map<String, String>> variants, JmhProgress progress)
            throws RunnerException {
        Map<String, List<BenchmarkResult>> byBenchmark = new LinkedHashMap<>();
        for (int fork = 0; fork < forks; fork++) {
            for (Map<String, String> properties : variants) {
                Options options = new OptionsBuilder()
                        .parent(oneFork)
                        .jvmArgs(jvmArgs(properties))
                        .build();
                for (RunResult run : new Runner(options, progress).run()) {
                    byBenchmark
                            .computeIfAbsent(run.getParams().id() + properties, first -> new ArrayList<>())
                            .addAll(run.getBenchmarkResults());
                }
            }
        }
        return byBenchmark.values().stream()
                .map(all -> new RunResult(all.getFirst().getParams(), all))
                .toList();
    }

    private static String[] jvmArgs(Map<String, String> properties) {
        List<String> arguments = new ArrayList<>(JVM_ARGS);
        arguments.add("--sun-misc-unsafe-memory-access=allow"); // JMH uses Unsafe
        properties.forEach((name, value) -> {
            if (!value.isEmpty()) {
                arguments.add("-D" + name + "=" + value);
            }
        });
        return arguments.toArray(new String[0]);
    }
}

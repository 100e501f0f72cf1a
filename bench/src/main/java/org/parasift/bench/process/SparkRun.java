package org.parasift.bench.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue;
import org.parasift.bench.text.NewsCorpus;

/**
 * How fast does Spark classify a corpus compared with the command line, and does memory grow with the corpus? Times whole
 * programs on the same generated articles, and on a tenth of them.
 *
 * @param programs {@code classify}, or Spark masters such as {@code local[2]}
 * @param bytes the corpus size
 */
public record SparkRun(Path launcher, List<String> programs, long bytes, long seed) {
    private static final String HEAP = "-Xmx2g";

    /** Matches the heap sizes in a GC log line, such as {@code 120M->45M(512M)}. */
    private static final Pattern USED = Pattern.compile("Pause (?:Young|Full).*->([0-9]+)M\\(");

    /** Measures each program once. */
    public ScoreReport run(Consumer<String> say) throws IOException {
        Path folder = Files.createTempDirectory("parasift-bench");
        try {
            say.accept("warm-up run (may build the program and its class archive)");
            for (String program : programs) {
                row(program, NewsCorpus.write(folder.resolve("articles.jsonl"), 1, seed), folder);
            }
            List<List<Object>> rows = new ArrayList<>();
            for (long size : new long[] {bytes, bytes / 10}) {
                say.accept("generating " + size / 1_000_000 + " MB of articles");
                NewsCorpus corpus = NewsCorpus.write(folder.resolve("articles.jsonl"), size, seed);
                for (String program : programs) {
                    say.accept(program);
                    rows.add(row(program, corpus, folder));
                }
            }
            String head = " | MB | seconds | CPU s | articles/s | MB/s | paragraphs/s | heap MB";
            return new ScoreReport(
                    "spark",
                    "Apache Spark throughput",
                    List.of(new Table("Throughput and memory", "", head, rows)),
                    new TreeMap<>(),
                    "`./parasift bench articles articles.jsonl --mb " + bytes / 1_000_000 + " --seed " + seed + "`");
        } finally {
            Programs.delete(folder);
        }
    }

    private List<Object> row(String program, NewsCorpus corpus, Path folder) throws IOException {
        Path log = folder.resolve("gc");
        Path classified = folder.resolve("classified");
        boolean onSpark = !program.equals("classify");
        String options = HEAP + " -Xlog:gc:file=" + log + (onSpark ? " -Dspark.master=" + program : "");
        List<String> command = new ArrayList<>(List.of("env", "PARASIFT_JAVA_OPTS=" + options, launcher.toString()));
        String articles = folder.resolve("articles.jsonl").toString();
        command.addAll(
                onSpark
                        ? List.of("spark", articles, classified.toString(), "--to", "jsonl")
                        : List.of("classify", articles, "--to", "jsonl", "-o", classified.toString()));
        ProcessRun run = ProcessRun.of(command, folder.resolve("printed"));
        Programs.delete(classified);
        return List.of(
                TableValue.strong(onSpark ? "parasift spark, " + program : "parasift classify"),
                TableValue.formatted("%,.0f", corpus.bytes() / 1e6),
                TableValue.formatted("%,.1f", run.seconds()),
                TableValue.formatted("%,.1f", run.cpuSeconds()),
                TableValue.formatted("%,.0f", corpus.articles() / run.seconds()),
                TableValue.formatted("%.2f", corpus.bytes() / 1e6 / run.seconds()),
                TableValue.formatted("%,.0f", corpus.paragraphs() / run.seconds()),
                maxUsed(log));
    }

    private static long maxUsed(Path log) throws IOException {
        try (Stream<String> lines = Files.lines(log)) {
            return lines.map(USED::matcher)
                    .filter(Matcher::find)
                    .mapToLong(used -> Long.parseLong(used.group(1)))
                    .max()
                    .orElse(0);
        }
    }
}

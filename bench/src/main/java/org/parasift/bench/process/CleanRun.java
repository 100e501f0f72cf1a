package org.parasift.bench.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.parasift.bench.process.ProcessTimer.Task;
import org.parasift.bench.process.ProcessTimer.Workload;
import org.parasift.bench.report.Measurement;
import org.parasift.bench.report.Report;
import org.parasift.bench.report.RunInfo;
import org.parasift.train.io.Decompression;

/**
 * Times {@code parasift clean} in two checkouts, on a corpus and on its first article. Adds the start-up times of a
 * {@link StartRun}.
 *
 * @param current the checkout of this version
 * @param other the checkout to compare with
 * @param otherLabel its name in the report
 */
public record CleanRun(Path current, Path other, String otherLabel) {
    /** The path of the program's jar in a checkout. */
    public static final String JAR = "cli/target/parasift.jar";

    private static final String CORPUS = "How fast does the clean command process a corpus?";
    private static final String ARTICLE = "How fast does the clean command start, for one article?";
    private static final String PLAIN = "How fast does it start without the launcher's options and class archive?";

    /** A start is short, so it is repeated more often than a run on the corpus. */
    private static final int STARTS_PER_ROUND = 4;

    /** Measures on a JSON Lines file, which is decompressed first. The launchers build their programs if necessary. */
    public Report run(RunInfo info, Path articles, int rounds, Consumer<String> progress) throws IOException {
        Path folder = Files.createTempDirectory("parasift-bench");
        try {
            Path corpus = folder.resolve("corpus.jsonl");
            try (InputStream in = Files.newInputStream(articles)) {
                Files.copy(Decompression.open(in, articles.toString(), Decompression.USUAL_RATIO), corpus);
            }
            Path article = folder.resolve("article.jsonl");
            try (Stream<String> lines = Files.lines(corpus)) {
                Files.write(article, lines.limit(1).toList());
            }
            Path printed = folder.resolve("printed");
            for (Task task : withLauncher(article)) {
                ProcessRun.of(task.command(), printed); // builds the program and starts its class archive
            }

            ProcessTimer timer = new ProcessTimer(printed, progress);
            int starts = rounds * STARTS_PER_ROUND;
            List<Measurement> all = new ArrayList<>();
            all.addAll(timer.measure(workload("Corpus", CORPUS, corpus), withLauncher(corpus), rounds));
            all.addAll(timer.measure(workload("Article", ARTICLE, article), withLauncher(article), starts));
            all.addAll(timer.measure(workload("PlainJvm", PLAIN, article), withoutLauncher(article), starts));
            StartRun startUp =
                    new StartRun(current, List.of(other.resolve("parasift").toString()));
            all.addAll(startUp.measure(timer, folder, starts, launcher -> otherLabel));
            return new Report(info, all, timer.raw());
        } finally {
            Programs.delete(folder);
        }
    }

    private static Workload workload(String group, String question, Path file) throws IOException {
        try (Stream<String> lines = Files.lines(file)) {
            return new Workload(group, question, Files.size(file), "articles", lines.count());
        }
    }

    private List<Task> withLauncher(Path file) {
        return tasks(
                List.of(current.resolve("parasift").toString(), "clean", file.toString()),
                List.of(other.resolve("parasift").toString(), "clean", file.toString()));
    }

    private List<Task> withoutLauncher(Path file) {
        return tasks(
                Programs.ofJar(current.resolve(JAR), "clean", file.toString()),
                Programs.ofJar(other.resolve(JAR), "clean", file.toString()));
    }

    private List<Task> tasks(List<String> ours, List<String> theirs) {
        return List.of(new Task("parasift", "Parasift", true, ours), new Task("other", otherLabel, false, theirs));
    }
}

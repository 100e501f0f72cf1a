package org.parasift.bench.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.parasift.bench.process.ProcessTimer.Task;
import org.parasift.bench.process.ProcessTimer.Workload;
import org.parasift.bench.report.BenchException;
import org.parasift.bench.report.Measurement;

/**
 * Times the start of launchers, with {@code --version} and with {@code classify} on one seed article. An empty Java
 * program shows the JVM's part of it.
 *
 * @param current the checkout of this version
 * @param others the launchers to compare with
 */
public record StartRun(Path current, List<String> others) {
    private static final String SEED = "seeds/001_2224c2a5299d7cdb.txt";
    private static final String EMPTY = "empty";
    private static final Workload VERSION = starts("Version", "How fast does the program start and print its version?");
    private static final Workload CLASSIFY = starts("Classify", "How fast does it start and classify one article?");

    public StartRun {
        others = List.copyOf(others);
    }

    private static Workload starts(String group, String question) {
        return new Workload(group, question, "starts/s", 1, "starts", 1);
    }

    /**
     * Measures, and returns the median times as a Markdown table.
     *
     * @param pause the wait after a first, untimed start, which builds the program and its class archive if necessary
     */
    public String table(int rounds, Duration pause, Consumer<String> progress)
            throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("parasift-bench");
        try {
            Path printed = folder.resolve("printed");
            for (Task task : tasks(UnaryOperator.identity(), "--version")) {
                ProcessRun.of(task.command(), printed);
            }
            Thread.sleep(pause.toMillis());
            StringBuilder table = new StringBuilder("| | seconds | CPU, seconds |\n|---|---|---|\n");
            measure(new ProcessTimer(printed, progress), folder, rounds, UnaryOperator.identity())
                    .forEach(measurement -> table.append(row(measurement)));
            return table.toString();
        } finally {
            Programs.delete(folder);
        }
    }

    /** Measures with a temporary folder. {@code label} gives the name of another launcher in the report. */
    List<Measurement> measure(ProcessTimer timer, Path folder, int rounds, UnaryOperator<String> label)
            throws IOException {
        List<Task> versions = new ArrayList<>(List.of(emptyProgram(folder)));
        versions.addAll(tasks(label, "--version"));
        List<Measurement> all = new ArrayList<>(timer.measure(VERSION, versions, rounds));
        all.addAll(timer.measure(
                CLASSIFY, tasks(label, "classify", current.resolve(SEED).toString()), rounds));
        return all;
    }

    private static Task emptyProgram(Path folder) throws IOException {
        Path source = Files.writeString(
                folder.resolve("Nothing.java"), "class Nothing { public static void main(String[] args) {} }");
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null || compiler.run(null, null, null, "-proc:none", source.toString()) != 0) {
            throw new BenchException("cannot compile an empty Java program (expected a JDK, not a JRE)");
        }
        return new Task(
                EMPTY, "an empty Java program", false, List.of(Programs.java(), "-cp", folder.toString(), "Nothing"));
    }

    private List<Task> tasks(UnaryOperator<String> label, String... arguments) {
        List<Task> tasks = new ArrayList<>();
        tasks.add(new Task(
                "parasift",
                "Parasift",
                true,
                command(current.resolve("parasift").toString(), arguments)));
        for (String launcher : others) {
            String name = tasks.size() == 1 ? "other" : "other" + tasks.size();
            tasks.add(new Task(name, label.apply(launcher), false, command(launcher, arguments)));
        }
        return tasks;
    }

    private static List<String> command(String launcher, String... arguments) {
        return Stream.concat(Stream.of(launcher), Stream.of(arguments)).toList();
    }

    /** Formats a row, named after the command as it is typed in the project folder. */
    private static String row(Measurement measurement) {
        String name = measurement.ours() ? "./parasift" : measurement.label();
        if (!measurement.name().equals(EMPTY)) {
            name += measurement.group().equals(VERSION.group()) ? " --version" : " classify " + SEED;
        }
        String cpu = measurement.more().get(ProcessTimer.CPU_SECONDS);
        return String.format(Locale.ROOT, "| `%s` | %.2f | %s |\n", name, 1 / measurement.value(), cpu);
    }
}

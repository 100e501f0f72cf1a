package org.parasift.bench.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.parasift.bench.report.BenchException;
import org.parasift.bench.report.ScoreReport;
import org.parasift.io.internal.numerals.NumberFormats;

/**
 * Does any interface do a {@link UserTask} much more slowly than another, and does any cost grow faster than its input?
 * Times whole processes, and checks their output. Closing deletes the temporary files. Not thread-safe.
 */
public final class InterfaceRun implements AutoCloseable {
    private static final int MODEL_ROWS = 300;
    private static final int QUICK_RECORDS = 20;

    private final Checkout checkout;
    private final Consumer<String> progress;
    private final Path folder = Files.createTempDirectory("parasift-bench");
    private final Path printed = folder.resolve("printed");
    private final Map<String, Path> files = new LinkedHashMap<>();
    private Optional<Python> python = Optional.empty();

    /** Prepares to measure a checkout. The Java programs use the libraries on this JVM's class path. */
    public InterfaceRun(Checkout checkout, Consumer<String> progress) throws IOException {
        this.checkout = checkout;
        this.progress = progress;
        files.put("MODEL", folder.resolve("sections.psm"));
        files.put("FOREST", checkout.folder().resolve("train/configs/random-forest.xml"));
        files.put("CLEANED", folder.resolve("cleaned.jsonl"));
        files.put("LOG", folder.resolve("removed.jsonl"));
    }

    /** Measures the tasks. A quick run has one tiny input for each, which stands for both sizes. */
    public ScoreReport measure(List<UserTask> tasks, int rounds, boolean quick)
            throws IOException, InterruptedException {
        prepare(tasks);
        InterfaceReport report = new InterfaceReport();
        for (UserTask task : tasks) {
            InterfaceReport.Size small = measure(task, quick ? QUICK_RECORDS : task.records, rounds);
            report.add(task, small, quick ? small : measure(task, InterfaceReport.GROWTH * task.records, rounds));
        }
        return report.build(python.isPresent() ? python.get().label() : "no Python");
    }

    @Override
    public void close() throws IOException {
        Programs.delete(folder);
    }

    /** Lets the launcher and the Python package write their caches, and trains the model if a task needs it. */
    private void prepare(List<UserTask> tasks) throws IOException, InterruptedException {
        progress.accept("warm-up");
        generate(UserTask.CLEAN, 1);
        ProcessRun.of(shell(UserTask.CLEAN.command), printed);
        if (checkout.hasPythonPackage() && Python.isInstalled(checkout.folder())) {
            checkout.installPythonPackage(folder.resolve("site"));
            python = Optional.of(Python.find(checkout.folder()));
            ProcessRun.of(script(python.get(), UserTask.CLEAN), printed);
        } else {
            progress.accept("skipped Python: it requires python3 and the Python package");
        }
        if (tasks.stream().anyMatch(task -> task.command.contains("MODEL"))) {
            generate(UserTask.TRAIN_SCRATCH, MODEL_ROWS);
            ProcessRun.of(shell("train INPUT -o MODEL"), printed);
        }
        ClassArchives.of(folder, checkout).awaitAfterFirstRun();
    }

    private InterfaceReport.Size measure(UserTask task, int records, int rounds) throws IOException {
        generate(task, records);
        if (task == UserTask.RESTORE) {
            Files.deleteIfExists(file("LOG"));
            ProcessRun.of(shell("clean INPUT --removed LOG -o CLEANED"), printed);
        }
        String size = NumberFormats.grouped(records) + " " + task.input.records;
        Map<String, List<ProcessRun>> runs = new LinkedHashMap<>();
        for (int round = 1; round <= rounds; round++) {
            for (Map.Entry<String, List<String>> program : programs(task).entrySet()) {
                String job = task + " from " + program.getKey() + " on " + size;
                Path outputs = Files.createDirectory(file("OUTPUT").resolveSibling(""));
                ProcessRun run = ProcessRun.of(program.getValue(), printed);
                check(task, records, job);
                Programs.delete(outputs);
                Files.delete(printed); // so that no timed run has to truncate it
                progress.accept(job + ": " + NumberFormats.fixed(run.seconds(), 2) + " s");
                runs.computeIfAbsent(program.getKey(), first -> new ArrayList<>())
                        .add(run);
            }
        }
        return new InterfaceReport.Size(size, Files.size(file("INPUT")), runs);
    }

    private void generate(UserTask task, int records) throws IOException {
        files.put("INPUT", task.input.write(folder, records, checkout.folder()));
        files.put("OUTPUT", folder.resolve(task == UserTask.TRAIN_TRIBUO ? "out/model.tribuo" : "out/model.psm"));
    }

    /** Returns the command of each interface that has the task. */
    private Map<String, List<String>> programs(UserTask task) {
        Map<String, List<String>> programs = new LinkedHashMap<>();
        if (!task.command.isEmpty()) {
            programs.put(InterfaceReport.SHELL, shell(task.command));
        }
        if (task.isInJava()) {
            String classPath = System.getProperty("java.class.path");
            List<String> java = List.of(Programs.java(), "-cp", classPath, LibraryProgram.class.getName());
            programs.put(InterfaceReport.JAVA, words(java, task + " INPUT OUTPUT MODEL FOREST"));
        }
        if (task.isInPython()) {
            python.ifPresent(found -> programs.put(InterfaceReport.PYTHON, script(found, task)));
        }
        return programs;
    }

    private void check(UserTask task, int records, String job) throws IOException {
        if (task.evidence.isEmpty()) {
            require(Programs.lineCount(printed) == records, job, "one line per record");
        } else {
            String output = Files.readString(printed, StandardCharsets.ISO_8859_1);
            require(output.contains(task.evidence), job, "'" + task.evidence + "' in its output:\n" + output);
        }
        require(!task.command.contains("OUTPUT") || Files.exists(file("OUTPUT")), job, "a model file");
        require(task != UserTask.RESTORE || Files.mismatch(printed, file("INPUT")) < 0, job, "the original articles");
    }

    private static void require(boolean holds, String job, String expected) {
        if (!holds) {
            throw new BenchException(job + " did not do its work; expected " + expected);
        }
    }

    private List<String> shell(String command) {
        return words(List.of(checkout.launcher()), command);
    }

    private List<String> script(Python interpreter, UserTask task) {
        Path script = checkout.folder().resolve("bench/interfaces.py");
        return words(interpreter.command(folder.resolve("site"), folder, script), task + " INPUT OUTPUT MODEL");
    }

    /** Appends arguments to a program, and replaces the words that stand for files. */
    private List<String> words(List<String> program, String arguments) {
        Stream<String> words = Stream.of(arguments.split(" ", -1))
                .map(word -> files.containsKey(word) ? file(word).toString() : word);
        return Stream.concat(program.stream(), words).toList();
    }

    private Path file(String word) {
        return Objects.requireNonNull(files.get(word));
    }
}

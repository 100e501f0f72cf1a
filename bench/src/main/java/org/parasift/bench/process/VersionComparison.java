package org.parasift.bench.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import org.parasift.bench.process.ProcessTimer.Task;
import org.parasift.bench.process.ProcessTimer.Workload;
import org.parasift.bench.report.BenchException;
import org.parasift.bench.report.Measurement;
import org.parasift.bench.report.PairedResult;
import org.parasift.bench.report.Report;
import org.parasift.bench.report.RunInfo;

/**
 * Times cleaning in two versions as a user runs them: each through its own launcher and its own Python package, in a new
 * process. Adds the start-up times of a {@link StartRun}.
 *
 * <p>Add the inputs, then {@link #measure}. Adding an input checks it and warms up its programs, so that a mistake shows
 * before the long runs. Closing deletes the temporary files. Not thread-safe.
 */
public final class VersionComparison implements AutoCloseable {
    private static final String PLAIN = "How fast does it start without the launcher's options and class archive?";

    private final Checkout current;
    private final Checkout other;
    private final Consumer<String> progress;
    private final Path folder;
    private final Path printed;
    private final ProcessTimer timer;
    private final ClassArchives archives;
    private final List<PairedJob> jobs = new ArrayList<>();

    /** Prepares a comparison. The launchers build their programs during the warm-up if necessary. */
    public VersionComparison(Checkout current, Checkout other, Consumer<String> progress) throws IOException {
        this.current = current;
        this.other = other;
        this.progress = progress;
        folder = Files.createTempDirectory("parasift-bench");
        printed = folder.resolve("printed");
        timer = new ProcessTimer(printed, progress);
        archives = ClassArchives.of(folder, current, other);
    }

    /**
     * Adds a job from the shell and one from Python for each number of articles. The Python jobs are skipped if there is
     * no interpreter, or if the other version has no package.
     *
     * @param sizes in ascending order
     * @return a description of the input
     */
    public String addArticles(Path articles, List<Integer> sizes) throws IOException, InterruptedException {
        int largest = sizes.getLast();
        JsonLines records = JsonLines.read(articles, "text", largest);
        List<Path> files = new ArrayList<>();
        for (int size : sizes) {
            files.add(records.write(folder.resolve("articles-" + size + ".jsonl"), size));
        }
        records.write(folder.resolve("article.jsonl"), 1);
        requireSpace(2 * Files.size(files.getLast())); // for the output

        addSizes("Shell", "from the shell", files, this::fromShell);
        String input = articles.getFileName() + ", decompressed"
                + (records.lines().size() < largest ? " and repeated for sizes beyond its length" : "");
        if (!other.hasPythonPackage() || !Python.isInstalled(current.folder())) {
            progress.accept("skipped Python: it requires python3 and the Python package in both versions");
            return input;
        }
        Python python = installPackages();
        addSizes("Python", "from Python", files, file -> fromPython(python, "articles", file));
        return input + "; " + python.label();
    }

    /**
     * Adds a job that extracts web pages from Python, with both versions and with trafilatura.
     *
     * @return a description of the input
     */
    public String addPages(Path pages, int limit) throws IOException, InterruptedException {
        if (!other.hasPythonPackage()) {
            throw new BenchException(other.folder() + ": no Python package, which --pages requires");
        }
        JsonLines records = JsonLines.read(pages, "html", limit);
        Path file = records.write(folder.resolve("pages.jsonl"), records.lines().size());
        Python python = installPackages();
        List<Task> tasks = new ArrayList<>(fromPython(python, "pages", file));
        tasks.add(new Task(
                "trafilatura", python.trafilaturaLabel(), false, script(python, current, "trafilatura", file)));
        Workload workload = workload("Pages", "", file, "pages");
        warmUp(workload, tasks);
        jobs.add(new PairedJob(workload, "on web pages from Python", tasks));
        return "the first " + workload.size() + " of " + pages.getFileName();
    }

    /**
     * Measures the start-up times, and then the jobs.
     *
     * @param starts the rounds of each start-up time
     * @param elapsedSeconds the time since the start of the benchmark
     */
    public Report measure(RunInfo info, int starts, StoppingRule rule, DoubleSupplier elapsedSeconds)
            throws IOException, InterruptedException {
        Path article = folder.resolve("article.jsonl");
        List<Task> plain = tasks(version -> Programs.ofJar(version.jar(), "clean", article.toString()));
        List<Measurement> all =
                new ArrayList<>(timer.measure(workload("PlainJvm", PLAIN, article, "articles"), plain, starts));
        all.addAll(new StartRun(current.folder(), List.of(other.launcher()))
                .measure(timer, folder, starts, launcher -> other.label()));

        rule.run(jobs, this::timedRun, elapsedSeconds);
        List<PairedResult> pairs = new ArrayList<>();
        for (PairedJob job : jobs) {
            all.addAll(job.measurements());
            pairs.addAll(job.results());
        }
        return new Report(info, all, PairedResult.toRaw(pairs).set("programs", timer.raw()));
    }

    @Override
    public void close() throws IOException {
        Programs.delete(folder);
    }

    private void requireSpace(long bytes) throws IOException {
        if (Files.getFileStore(folder).getUsableSpace() < bytes) {
            throw new BenchException(folder + ": not enough space (expected " + bytes / 1_000_000 + " MB more)");
        }
    }

    private void addSizes(String name, String setting, List<Path> files, Function<Path, List<Task>> tasks)
            throws IOException, InterruptedException {
        for (Path file : files) {
            Workload workload = workload(name + Programs.lineCount(file), "", file, "articles");
            if (file.equals(files.getFirst())) {
                warmUp(workload, tasks.apply(file));
            }
            jobs.add(new PairedJob(workload, setting, tasks.apply(file)));
        }
    }

    /** Runs each task once without keeping its time, and waits for the class archives that this starts. */
    private void warmUp(Workload workload, List<Task> tasks) throws IOException, InterruptedException {
        for (Task task : tasks) {
            progress.accept(task.name() + ": " + workload.group() + ", warm-up");
            ProcessRun.of(task.command(), printed);
            checkOutput(workload, task);
        }
        archives.awaitAfterFirstRun();
    }

    private ProcessRun timedRun(Workload workload, Task task, int round) throws IOException, InterruptedException {
        archives.await(); // another size of input may have started another archive
        ProcessRun run = timer.run(workload, task, "round " + round);
        checkOutput(workload, task);
        return run;
    }

    /** Checks that there is one line per record, and deletes the output so that no timed run has to truncate it. */
    private void checkOutput(Workload workload, Task task) throws IOException {
        long lines = Programs.lineCount(printed);
        Files.delete(printed);
        if (lines != workload.count()) {
            throw new BenchException(task.label() + " printed " + lines + " lines for " + workload.size() + " in "
                    + workload.group() + " (expected one each)");
        }
    }

    private Python installPackages() throws IOException {
        for (Checkout version : List.of(current, other)) {
            if (!Files.exists(site(version))) {
                version.installPythonPackage(site(version));
            }
        }
        return Python.find(current.folder());
    }

    private Path site(Checkout version) {
        return folder.resolve(version.equals(current) ? "site/current" : "site/other");
    }

    private List<Task> fromShell(Path file) {
        return tasks(version -> List.of(version.launcher(), "clean", file.toString(), "--to", "jsonl"));
    }

    private List<Task> fromPython(Python python, String mode, Path file) {
        return tasks(version -> script(python, version, mode, file));
    }

    private List<String> script(Python python, Checkout version, String mode, Path file) {
        Path script = current.folder().resolve("bench/cold_start.py");
        return python.command(site(version), folder, script, mode, file.toString());
    }

    private List<Task> tasks(Function<Checkout, List<String>> command) {
        return List.of(
                new Task("parasift", "Parasift", true, command.apply(current)),
                new Task("other", other.label(), false, command.apply(other)));
    }

    private static Workload workload(String group, String question, Path file, String items) throws IOException {
        return new Workload(group, question, Files.size(file), items, Programs.lineCount(file));
    }
}

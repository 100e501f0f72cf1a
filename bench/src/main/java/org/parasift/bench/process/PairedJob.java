package org.parasift.bench.process;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.parasift.bench.process.ProcessTimer.Task;
import org.parasift.bench.process.ProcessTimer.Workload;
import org.parasift.bench.report.Comparison;
import org.parasift.bench.report.Measurement;
import org.parasift.bench.report.PairedResult;
import org.parasift.bench.report.Ratio;

/** Collects the runs of Parasift and its baselines on one input. Not thread-safe. */
final class PairedJob {
    private final Workload workload;
    private final String setting;
    private final List<Task> tasks;
    private final List<List<ProcessRun>> runs = new ArrayList<>();

    /** Runs a task once. */
    interface Runner {
        ProcessRun run(Workload workload, Task task, int round) throws IOException, InterruptedException;
    }

    /**
     * Creates a job without runs.
     *
     * @param setting see {@link PairedResult#setting}
     * @param tasks Parasift, followed by the baselines
     */
    PairedJob(Workload workload, String setting, List<Task> tasks) {
        this.workload = workload;
        this.setting = setting;
        this.tasks = List.copyOf(tasks);
        tasks.forEach(task -> runs.add(new ArrayList<>()));
    }

    /** Runs each task once. Every second round reverses their order, so that none is always first. */
    void runRound(Runner runner) throws IOException, InterruptedException {
        int round = rounds() + 1;
        for (int i = 0; i < tasks.size(); i++) {
            int task = round % 2 == 1 ? i : tasks.size() - 1 - i;
            runs.get(task).add(runner.run(workload, tasks.get(task), round));
        }
    }

    int rounds() {
        return runs.getFirst().size();
    }

    /** Returns the time of all runs so far. */
    double seconds() {
        return runs.stream()
                .flatMap(List::stream)
                .mapToDouble(ProcessRun::seconds)
                .sum();
    }

    /** Tests whether the time ratio to every baseline is precise. */
    boolean isPrecise() {
        return results().stream().allMatch(result -> result.time().precise());
    }

    /** Returns one result per baseline. Requires {@link Ratio#MIN_PAIRS} rounds. */
    List<PairedResult> results() {
        return IntStream.range(1, tasks.size())
                .mapToObj(baseline -> new PairedResult(
                        workload.group(),
                        setting,
                        workload.size(),
                        tasks.get(baseline).label(),
                        usage(0),
                        usage(baseline),
                        Ratio.ofPairs(values(0, ProcessRun::seconds), values(baseline, ProcessRun::seconds)),
                        rounds()))
                .toList();
    }

    /** Returns the throughput of each task, which {@code --against} compares between reports. */
    List<Measurement> measurements() {
        return IntStream.range(0, tasks.size())
                .mapToObj(task -> ProcessTimer.measurement(workload, tasks.get(task), runs.get(task)))
                .toList();
    }

    private PairedResult.Usage usage(int task) {
        double peakBytes = Comparison.median(values(task, ProcessRun::peakBytes));
        return new PairedResult.Usage(Comparison.median(values(task, ProcessRun::seconds)), (long) peakBytes);
    }

    private double[] values(int task, ToDoubleFunction<ProcessRun> value) {
        return runs.get(task).stream().mapToDouble(value).toArray();
    }
}

package org.parasift.bench;

import java.io.IOException;
import java.util.List;
import org.parasift.bench.process.Checkout;
import org.parasift.bench.process.InterfaceRun;
import org.parasift.bench.process.UserTask;
import org.parasift.bench.report.Reports;
import org.parasift.bench.report.RunInfo;
import org.parasift.bench.report.ScoreReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares the shell, Java and Python on each task. */
@Command(
        name = "interfaces",
        description = "Times each task from the shell, Java and Python, on a generated input and one ten times larger.",
        footer = {"  parasift bench interfaces", "  parasift bench interfaces clean predict --rounds 5 --out times"})
final class InterfacesCommand extends ReportCommand {
    @Parameters(paramLabel = "TASK", arity = "0..*", description = "Any of ${COMPLETION-CANDIDATES}. Default: all.")
    private List<UserTask> tasks = List.of(UserTask.values());

    @Option(names = "--rounds", paramLabel = "N", description = "Runs of each program. Default: ${DEFAULT-VALUE}.")
    private int rounds = 1;

    @Override
    protected ScoreReport measure() throws IOException, InterruptedException {
        check(rounds > 0, "--rounds must be at least 1");
        RunInfo info = checkLoad(RunInfo.here(spec.name(), Reports.root(), "", "", ""));
        conditions.put("Machine", info.cpu() + ", " + info.cores() + " cores, " + info.memory());
        conditions.put("Load", info.load());
        conditions.put("Rounds", Integer.toString(rounds));
        try (InterfaceRun run = new InterfaceRun(new Checkout(Reports.root(), "Parasift"), this::say)) {
            return run.measure(tasks, rounds, quick);
        }
    }
}

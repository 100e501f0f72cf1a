package org.parasift.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.parasift.bench.report.Reports;
import org.parasift.bench.report.RunInfo;
import org.parasift.bench.report.ScoreReport;
import picocli.CommandLine.Option;

/** A command that writes and prints a {@link ScoreReport}. */
public abstract class ReportCommand extends BaseCommand {
    @Option(names = "--quick", description = "Run a minimal smoke test. Its results are not meaningful.")
    protected boolean quick;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Output folder. Default: bench/reports, or bench/target/reports with --quick.")
    private @Nullable Path out;

    /** Describes the run in the report. A command may add to the time, commit and JDK. */
    protected final Map<String, String> conditions = new LinkedHashMap<>();

    protected abstract ScoreReport measure() throws IOException, InterruptedException;

    @Override
    public Integer call() throws IOException, InterruptedException {
        RunInfo info = RunInfo.here(spec.name(), Reports.root(), "", "", "");
        conditions.put("Measured", info.date());
        conditions.put("Commit", info.commit());
        conditions.put("JDK", info.jdk());
        terminal().print(Reports.in(out, !quick).write(measure(), conditions, this::warn));
        terminal().flush();
        return 0;
    }
}

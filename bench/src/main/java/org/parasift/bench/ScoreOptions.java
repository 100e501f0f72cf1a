package org.parasift.bench;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.parasift.bench.report.RunInfo;
import org.parasift.bench.report.ScoreReport;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options shared by the commands that measure model quality. */
final class ScoreOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--data", paramLabel = "DIR", required = true, description = "Folder with the datasets.")
    private Path data = Path.of("");

    @Option(names = "--quick", description = "Run a minimal smoke test. Its results are not meaningful.")
    private boolean quick;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Output folder. Default: bench/reports, or bench/target/reports with --quick.")
    private @Nullable Path out;

    /** Returns the data folder after checking that it contains the given files. */
    Path data(String... files) {
        if (!Files.isDirectory(data)) {
            throw new ParameterException(spec.commandLine(), "--data " + data + ": no such folder");
        }
        for (String file : files) {
            if (!Files.isRegularFile(data.resolve(file))) {
                throw new ParameterException(spec.commandLine(), "--data " + data + ": " + file + " is missing");
            }
        }
        return data;
    }

    boolean quick() {
        return quick;
    }

    void say(String what) {
        spec.commandLine().getErr().println(what);
    }

    /**
     * Writes and prints a report.
     *
     * @param conditions details of the run other than its time, commit and JDK
     */
    void write(ScoreReport report, RunInfo info, Map<String, String> conditions) throws IOException {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("Measured", info.date());
        all.put("Commit", info.commit());
        all.put("JDK", info.jdk());
        all.putAll(conditions);
        PrintWriter terminal = spec.commandLine().getOut();
        terminal.print(Reports.in(out, !quick).write(report, all));
        terminal.flush();
    }
}

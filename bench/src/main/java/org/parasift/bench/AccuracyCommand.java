package org.parasift.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.parasift.bench.accuracy.AccuracyRun;
import org.parasift.bench.report.RunInfo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the accuracy of linear text classifiers. */
@Command(
        name = "accuracy",
        description = "Compares the accuracy of Parasift, fastText (if installed) and Tribuo. Trains and tunes "
                + "on NAME-train.csv and tests on NAME-test.csv.",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  parasift bench accuracy --data DIR",
            "  parasift bench accuracy --data DIR --sets agnews --out agnews/"
        })
final class AccuracyCommand implements Callable<Integer> {
    @Mixin
    private ScoreOptions options = new ScoreOptions();

    @Option(
            names = "--sets",
            paramLabel = "NAME",
            split = ",",
            defaultValue = "agnews,newsgroups",
            description = "Dataset names. Default: ${DEFAULT-VALUE}.")
    private List<String> sets = List.of();

    @Override
    public Integer call() throws IOException {
        Path data = options.data(sets.stream()
                .flatMap(set -> Stream.of(set + "-train.csv", set + "-test.csv"))
                .toArray(String[]::new));
        RunInfo info = RunInfo.here("accuracy", Reports.root(), "", "", "");
        Path jar = Path.of(System.getProperty("java.class.path"));
        AccuracyRun run = AccuracyRun.here(data, sets, options.quick(), Reports.root(), jar);
        options.write(run.run(options::say), info, Map.of());
        return 0;
    }
}

package org.parasift.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.parasift.bench.accuracy.FewLabelsRun;
import org.parasift.bench.report.RunInfo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Measures accuracy with a few training rows per label. */
@Command(
        name = "few-labels",
        description = "Compares Parasift with tf-idf, Tribuo and fastText (if installed) on 8 to 128 rows per label.",
        sortOptions = false,
        footer = {"", "Examples:", "  parasift bench few-labels --data DIR"})
final class FewLabelsCommand implements Callable<Integer> {
    @Mixin
    private ScoreOptions options = new ScoreOptions();

    @Override
    public Integer call() throws IOException {
        Path data = options.data("agnews-train.csv", "agnews-test.csv", FewLabelsRun.SECTIONS);
        RunInfo info = RunInfo.here("few-labels", Reports.root(), "", "", "");
        List<Integer> sizes = options.quick() ? List.of(8) : List.of(8, 32, 128);
        options.write(FewLabelsRun.run(data, sizes, options.quick() ? 1 : 5, options::say), info, Map.of());
        return 0;
    }
}

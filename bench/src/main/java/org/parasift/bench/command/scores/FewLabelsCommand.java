package org.parasift.bench.command.scores;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.parasift.bench.accuracy.FewLabelsRun;
import org.parasift.bench.report.ScoreReport;
import picocli.CommandLine.Command;

/** Measures accuracy with a few training rows per label. */
@Command(
        name = "few-labels",
        description = "Compares Parasift with tf-idf, Tribuo and fastText (if installed) on 8 to 128 rows per label.",
        footer = "  parasift bench few-labels --data DIR")
public final class FewLabelsCommand extends ScoreCommand {
    @Override
    ScoreReport measure() throws IOException {
        Path data = data("agnews-train.csv", "agnews-test.csv", FewLabelsRun.SECTIONS);
        List<Integer> sizes = quick ? List.of(8) : List.of(8, 32, 128);
        return FewLabelsRun.run(data, sizes, quick ? 1 : 5, this::say);
    }
}

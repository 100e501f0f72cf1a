package org.parasift.bench;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.parasift.bench.accuracy.LearningCurveRun;
import org.parasift.bench.report.RunInfo;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Measures how fine-tuning and training from scratch improve with more labelled articles. */
@Command(
        name = "learning-curve",
        description = "Compares fine-tuning with training from scratch on growing parts of pages-eval.csv.",
        sortOptions = false,
        footer = {"", "Examples:", "  parasift bench learning-curve --data DIR"})
final class LearningCurveCommand implements Callable<Integer> {
    private static final String FILE = "pages-eval.csv";
    private static final CsvColumns COLUMNS =
            new CsvColumns("article", "paragraph", "label", "text", "kind", "sure", "source");

    @Mixin
    private ScoreOptions options = new ScoreOptions();

    @Override
    public Integer call() throws IOException {
        Corpus corpus = CorpusReader.readCsv(options.data(FILE).resolve(FILE), COLUMNS);
        RunInfo info = RunInfo.here("learning-curve", Reports.root(), "", "", "");
        LearningCurveRun run = options.quick()
                ? new LearningCurveRun(corpus, List.of(5), 1)
                : new LearningCurveRun(corpus, List.of(5, 20, 100, Integer.MAX_VALUE), 4);
        options.write(run.run(options::say), info, Map.of());
        return 0;
    }
}

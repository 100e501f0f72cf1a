package org.parasift.bench;

import java.io.IOException;
import java.util.List;
import org.parasift.bench.accuracy.LearningCurveRun;
import org.parasift.bench.report.ScoreReport;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import picocli.CommandLine.Command;

/** Measures how fine-tuning and training from scratch improve with more labelled articles. */
@Command(
        name = "learning-curve",
        description = "Compares fine-tuning with training from scratch on growing parts of pages-eval.csv.",
        footer = "  parasift bench learning-curve --data DIR")
final class LearningCurveCommand extends ScoreCommand {
    private static final String FILE = "pages-eval.csv";
    private static final CsvColumns COLUMNS =
            new CsvColumns("article", "paragraph", "label", "text", "kind", "sure", "source");

    @Override
    ScoreReport measure() throws IOException {
        Corpus corpus = CorpusReader.readCsv(data(FILE).resolve(FILE), COLUMNS);
        LearningCurveRun run = quick
                ? new LearningCurveRun(corpus, List.of(5), 1)
                : new LearningCurveRun(corpus, List.of(5, 20, 100, Integer.MAX_VALUE), 4);
        return run.run(this::say);
    }
}

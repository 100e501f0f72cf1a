package org.parasift.cli.command.training;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.ScoreTable;
import org.parasift.cli.output.TrainingText;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.TribuoRun;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.result.TrainingOutput;
import org.parasift.train.internal.run.Outcome;

/** Names and describes the models that are saved in Tribuo's format. */
final class TribuoTraining {
    static final String SUFFIX = ".tribuo";

    private TribuoTraining() {}

    /** Replaces the suffix {@code .psm} with that of Tribuo's format. */
    static Path file(Path output) {
        return output.resolveSibling(String.valueOf(output.getFileName()).replaceFirst("\\.psm$", SUFFIX));
    }

    /** Prints the summary of a run. */
    static void print(
            Console console,
            String reason,
            Corpus corpus,
            Path from,
            TrainerSpec trainer,
            Outcome.Tribuo outcome,
            TrainingOutput files)
            throws IOException {
        TribuoRun.Result result =
                new TribuoRun.Result(outcome.split(), outcome.evaluation(), outcome.warnings(), files.all());
        String next = "use it    load " + result.files().get(0) + " with Tribuo's Model.deserializeFromFile\n";
        new Headline(Headline.scores(result.evaluation()), result.warnings(), next)
                .print(console, Headline.withMethod(summary(corpus, from, trainer, result), reason), false);
    }

    private static String summary(Corpus corpus, Path from, TrainerSpec trainer, TribuoRun.Result result) {
        StringBuilder text = new StringBuilder("data      " + from + ": "
                + NumberFormats.count(corpus.counted().size(), corpus.plain() ? "text" : "paragraph") + "; labels "
                + String.join(", ", corpus.labels()) + "\n"
                + "trainer   " + trainer + ", run by Tribuo\n"
                + TrainingText.heldOut(result.split())
                + ScoreTable.of(result.evaluation()) + "\n");
        result.warnings().forEach(warning -> text.append("warning   " + warning + "\n"));
        List<Path> files = result.files();
        return text + "wrote     " + files.get(0) + "\n          " + files.get(1) + "\n          " + files.get(2) + "\n"
                + TrainingText.gainOverBuiltIn(corpus, result.evaluation().scores())
                + "note      This model is in Tribuo's protobuf format: load it with Model.deserializeFromFile.\n"
                + "          The option -m needs a .psm file, which only linear and XGBoost trainers export.\n";
    }
}

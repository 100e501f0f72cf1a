package org.parasift.cli.command.training;

import java.io.IOException;
import java.nio.file.Path;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.ScoreTable;
import org.parasift.cli.output.TrainingText;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.result.TrainingOutput;

/** Names and describes the models that are saved in Tribuo's format. */
final class TribuoTraining {
    static final String SUFFIX = ".tribuo";

    private TribuoTraining() {}

    /** Replaces the suffix {@code .psm} with that of Tribuo's format. */
    static Path file(Path output) {
        return output.resolveSibling(String.valueOf(output.getFileName()).replaceFirst("\\.psm$", SUFFIX));
    }

    /** Prints the summary of a run. */
    static void print(Console console, Outcome.Tribuo outcome, TrainingOutput files, Path from) throws IOException {
        String next = "use it    load " + files.model() + " with Tribuo's Model.deserializeFromFile\n";
        new Headline(Headline.scores(outcome.evaluation()), outcome.warnings(), next)
                .print(console, Headline.withMethod(summary(outcome, files, from), outcome.reason()), false);
    }

    private static String summary(Outcome.Tribuo outcome, TrainingOutput files, Path from) {
        Corpus corpus = outcome.corpus();
        StringBuilder text = new StringBuilder("data      " + from + ": "
                + NumberFormats.count(corpus.counted().size(), corpus.standalone() ? "text" : "paragraph") + "; labels "
                + String.join(", ", corpus.labels()) + "\n"
                + "trainer   " + outcome.trainer() + ", run by Tribuo\n"
                + TrainingText.heldOut(outcome.split())
                + ScoreTable.of(outcome.evaluation()) + "\n");
        outcome.warnings().forEach(warning -> text.append("warning   " + warning + "\n"));
        return text + "wrote     " + files.model() + "\n          " + files.manifest() + "\n          "
                + files.metrics() + "\n"
                + TrainingText.gainOverBuiltIn(corpus, outcome.evaluation().scores())
                + "note      This model is in Tribuo's protobuf format: load it with Model.deserializeFromFile.\n"
                + "          The option -m needs a .psm file, which only linear and XGBoost trainers export.\n";
    }
}

package org.parasift.cli.output;

import java.util.Comparator;
import java.util.List;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.internal.result.ModelSelection;
import org.parasift.train.internal.result.Outcome;
import org.parasift.train.internal.summary.BaseComparison;
import org.parasift.train.internal.summary.RowPlace;
import org.parasift.train.internal.tuning.CleaningLabels;

/** Formats the parts of the summary that are special to a run that compared a fine-tuned model with its base and with one from scratch. */
record FineTuningText(Outcome.FineTuning run) {
    // Of the rows that were left out, some are quoted, and some more are listed by their line.
    private static final int NAMED_ROWS = 3;
    private static final int NAMED_LINES = 20;

    /** Formats the detailed scores of the saved model, if any rows were held out. */
    String scores() {
        Evaluation evaluation = run.evaluation();
        if (evaluation.onTrainingData()) {
            return "";
        }
        boolean scoresRemovals = !corpus().standalone() && run.selection().fineTuned();
        return (scoresRemovals ? ScoreTable.ofRemovals(evaluation) : ScoreTable.of(evaluation)) + "\n";
    }

    String gain() {
        return BaseComparison.of(run.selection()).map(this::gain).orElse("");
    }

    private String gain(BaseComparison selected) {
        return corpus().standalone()
                ? GainText.overBase(selected, BaseComparison.of(run.removals()), story())
                : GainText.overBase(selected, story());
    }

    String candidates() {
        ModelSelection selection = run.selection();
        String text = new CandidateTable(selection, run.removals(), corpus().standalone(), story()).text();
        return text + "\nchosen    " + selection.chosen() + ": " + selection.reason() + "\n";
    }

    String leftOutRows() {
        StringBuilder text = new StringBuilder();
        List<Example> rows = run.leftOut().stream()
                .sorted(Comparator.comparingLong(Example::line))
                .toList();
        rows.stream()
                .limit(NAMED_ROWS)
                .forEach(row -> text.append("          " + RowPlace.quote(corpus(), row) + "\n"));
        if (rows.size() > NAMED_ROWS) {
            List<String> lines = rows.stream()
                    .skip(NAMED_ROWS)
                    .map(row -> Long.toString(row.line()))
                    .distinct()
                    .toList();
            text.append("          and on line" + (lines.size() == 1 ? " " : "s ")
                    + String.join(", ", lines.subList(0, Math.min(NAMED_LINES, lines.size())))
                    + (lines.size() > NAMED_LINES ? ", ...\n" : "\n"));
        }
        return text.toString();
    }

    private Corpus corpus() {
        return run.corpus();
    }

    private String story() {
        return CleaningLabels.of(run.model()).story();
    }
}

package org.parasift.cli.command.training;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.eval.Decisions;
import org.parasift.train.internal.result.ModelSelection;
import org.parasift.train.internal.result.ModelSelection.Candidate;
import org.parasift.train.internal.text.TextTable;
import org.parasift.train.internal.tuning.CleaningLabels;

/**
 * Formats the held-out scores of the models that a fine-tuning run compared.
 *
 * @param removals what the candidates remove, if the selection counts the labels of single texts
 */
record CandidateTable(ModelSelection selection, ModelSelection removals, boolean ofSingleTexts, CleaningLabels labels) {
    String text() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(new ArrayList<>(List.of("model")));
        selection.candidates().forEach(one -> rows.add(new ArrayList<>(List.of(one.name()))));
        StringBuilder text = new StringBuilder();
        if (ofSingleTexts) {
            text.append("How well each model labels held-out texts (label F1), and cleans them (1 is perfect)\n");
            addColumn(rows, "label F1", selection, Candidate::heldOut, Decisions::f1);
            addRemovals(rows, "", removals, Candidate::heldOut);
        } else {
            text.append("How well each model removes " + labels.spam()
                    + " and keeps the story of held-out articles (1 is perfect)\n");
            addRemovals(rows, "", selection, Candidate::heldOut);
        }
        if (selection.candidates().stream().anyMatch(one -> one.unseenSites().isPresent())) {
            addRemovals(rows, "unseen sites: ", selection, Candidate::unseenSites);
        }
        TextTable.append(text, rows);
        return text.toString();
    }

    private void addRemovals(
            List<List<String>> rows,
            String prefix,
            ModelSelection of,
            Function<Candidate, Optional<Decisions>> counts) {
        addColumn(rows, prefix + labels.spam() + " F1", of, counts, Decisions::f1);
        addColumn(rows, labels.story() + " recall", of, counts, Decisions::kept);
    }

    private static void addColumn(
            List<List<String>> rows,
            String heading,
            ModelSelection of,
            Function<Candidate, Optional<Decisions>> counts,
            ToDoubleFunction<Decisions> metric) {
        rows.getFirst().add(heading);
        for (int i = 0; i < of.candidates().size(); i++) {
            Optional<Decisions> own = counts.apply(of.candidates().get(i));
            rows.get(i + 1)
                    .add(own.map(known -> NumberFormats.score(metric.applyAsDouble(known)))
                            .orElse("-"));
        }
    }
}

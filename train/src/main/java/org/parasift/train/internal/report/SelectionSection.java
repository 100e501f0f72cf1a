package org.parasift.train.internal.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.parasift.classify.Model;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.eval.Decisions;
import org.parasift.train.internal.finetune.FineTuner;
import org.parasift.train.internal.result.ModelSelection;
import org.parasift.train.internal.result.ModelSelection.Candidate;
import org.parasift.train.internal.tuning.CleaningLabels;

/** The candidate models that training compared, and why one was chosen. Those for single texts are scored by their labels. */
record SelectionSection(ModelSelection selection, Model model, boolean isPlain) {
    /** @param removals the same candidates, scored by what they remove */
    View view(Optional<ModelSelection> removals) {
        List<View> tables = new ArrayList<>();
        table(selection, "held-out folds", Candidate::heldOut, isPlain).ifPresent(tables::add);
        table(selection, "unseen sites", Candidate::unseenSites, isPlain).ifPresent(tables::add);
        removals.filter(any -> isPlain)
                .flatMap(removed -> table(removed, "in cleaning", Candidate::heldOut, false))
                .ifPresent(tables::add);
        String chosen = selection.candidates().stream()
                .filter(Candidate::chosen)
                .map(Candidate::name)
                .findFirst()
                .orElse("none");
        return View.of("chosen", chosen)
                .and("reason", selection.reason())
                .and("tables", tables)
                .and("topic", model.manifest().getOrDefault(FineTuner.TOPIC, ""));
    }

    private Optional<View> table(
            ModelSelection compared,
            String heading,
            Function<Candidate, Optional<Decisions>> scores,
            boolean ofLabels) {
        if (compared.candidates().stream().map(scores).allMatch(Optional::isEmpty)) {
            return Optional.empty();
        }
        List<List<String>> rows = new ArrayList<>();
        for (Candidate candidate : compared.candidates()) {
            Optional<Decisions> own = scores.apply(candidate);
            rows.add(List.of(
                    candidate.name() + (candidate.chosen() ? " (chosen)" : ""),
                    own.map(of -> NumberFormats.score(of.f1())).orElse("–"),
                    own.map(of -> NumberFormats.percent(of.kept())).orElse("–")));
        }
        String story = CleaningLabels.of(model).story();
        List<String> head = ofLabels
                ? List.of(heading, "label F1", "labelled " + story + " correctly")
                : List.of(heading, model.policy().dropLabel() + " F1", story + " recall");
        return Optional.of(View.table(head, rows));
    }
}

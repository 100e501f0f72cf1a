package org.parasift.train.internal.result;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import org.parasift.train.eval.Decisions;

/** Records how and why a run chose among the base model, a fine-tuned one and one trained from scratch. */
public record ModelSelection(List<Candidate> candidates, String reason) {
    public static final String FINE_TUNED = "fine-tuned";
    public static final String FROM_SCRATCH = "from scratch";

    public ModelSelection {
        candidates = List.copyOf(candidates);
    }

    /**
     * A model's keep and drop decisions on held-out paragraphs, and whether it was chosen and written.
     *
     * @param heldOut the decisions on the run's folds, or for single texts the predicted labels; empty if all articles trained the base model
     * @param unseenSites the decisions on folds by site; empty unless these were run in addition
     */
    public record Candidate(
            String name, boolean chosen, Optional<Decisions> heldOut, Optional<Decisions> unseenSites) {}

    /** {@return the name of the chosen model} */
    public String chosen() {
        return candidates.stream()
                .filter(Candidate::chosen)
                .map(Candidate::name)
                .findFirst()
                .orElse("");
    }

    /** {@return whether the fine-tuned model was chosen} */
    public boolean fineTuned() {
        return chosen().equals(FINE_TUNED);
    }

    /** Describes the selection in an object of the metrics file. */
    public void writeTo(ObjectNode json) {
        ArrayNode all = json.put("reason", reason).putArray("candidates");
        for (Candidate candidate : candidates) {
            ObjectNode one = all.addObject().put("name", candidate.name()).put("chosen", candidate.chosen());
            candidate.heldOut().ifPresent(counts -> write(counts, one.putObject("heldOut")));
            candidate.unseenSites().ifPresent(counts -> write(counts, one.putObject("unseenSites")));
        }
    }

    /** Adds the counts of each candidate to a written selection with the same candidates, under another key. */
    public void addTo(ObjectNode json, String key) {
        for (int i = 0; i < candidates.size(); i++) {
            ObjectNode one = (ObjectNode) json.path("candidates").path(i);
            candidates.get(i).heldOut().ifPresent(counts -> write(counts, one.putObject(key)));
        }
    }

    private static void write(Decisions counts, ObjectNode json) {
        json.put("paragraphs", counts.spam() + counts.rest())
                .put("f1", rounded(counts.f1()))
                .put("precision", rounded(counts.precision()))
                .put("recall", rounded(counts.recall()))
                .put("kept", rounded(counts.kept()));
    }

    private static double rounded(double value) {
        return Math.rint(value * 1e6) / 1e6;
    }
}

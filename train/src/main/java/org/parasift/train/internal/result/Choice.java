package org.parasift.train.internal.result;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import org.parasift.train.internal.options.Candidate;

/**
 * The settings that a run from scratch has cross-validated on the same folds. Usually there is only one.
 *
 * @param tried all candidates, in the order given
 */
public record Choice(List<Tried> tried, Candidate best) {
    public Choice {
        tried = List.copyOf(tried);
    }

    /** A candidate's accuracy and macro F1 on held-out folds. */
    public record Tried(Candidate candidate, double accuracy, double macroF1, int folds) {}

    /** Adds the candidates to the contents of the metrics file. */
    public void addTo(ObjectNode metrics) {
        ArrayNode json = metrics.putArray("choice");
        for (Tried one : tried) {
            json.addObject()
                    .put("trainer", one.candidate().trainer().toString())
                    .put("recipe", one.candidate().name())
                    .put("accuracy", one.accuracy())
                    .put("macroF1", one.macroF1())
                    .put("folds", one.folds())
                    .put("chosen", one.candidate().equals(best));
        }
    }

    /** Describes each candidate in one line that starts with its scores. */
    public List<String> lines() {
        return tried.stream()
                .map(one -> String.format(
                        Locale.ROOT,
                        "%.4f %.4f %s",
                        one.accuracy(),
                        one.macroF1(),
                        one.candidate().description()))
                .toList();
    }
}

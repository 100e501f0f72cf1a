package org.parasift.cli.output;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.Model;
import org.parasift.features.internal.family.CharGrams;
import org.parasift.features.internal.family.FeatureFamily;
import org.parasift.features.internal.family.VectorColumns;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.internal.options.Candidate;
import org.parasift.train.internal.summary.TrainerName;
import org.parasift.train.internal.tuning.LabelOptions;

/** Names the trainer of a model, and says how the model selects a label. */
final class TrainingMethodText {

    /** Further thresholds are left out. */
    private static final int NAMED_LABELS = 6;

    private TrainingMethodText() {}

    /** Returns the lines {@code trainer} and, if training selected any, {@code threshold}. */
    static String of(Model model) {
        return trainerLine(model.manifest()) + thresholds(model);
    }

    /** Returns the line {@code trainer} for the manifest of any model. */
    static String trainerLine(Map<String, String> manifest) {
        return "trainer   " + TrainerName.of(manifest) + "\n";
    }

    /** Returns the line {@code recipe}, with what the default learner has derived from the data. */
    static String recipeLine(Candidate settings) {
        List<String> parts = new ArrayList<>();
        for (FeatureFamily family : settings.recipe().families()) {
            if (family instanceof CharGrams) {
                parts.add("character n-grams");
            } else if (family instanceof VectorColumns vectors) {
                parts.add("vectors of length " + vectors.scale());
            }
        }
        return "recipe    " + settings.name() + (parts.isEmpty() ? "" : ", with " + String.join(" and ", parts)) + "\n";
    }

    private static String thresholds(Model model) {
        if (!LabelOptions.hasSelectedThresholds(model.manifest())) {
            return "";
        }
        return "threshold chosen for macro F1: " + labelRule(model) + "\n"
                + (model.labelThresholds().isEmpty()
                        ? ""
                        : "          The scores and predict use this rule; --most-probable turns it off.\n");
    }

    /** Describes the label thresholds, the lowest first. */
    static String labelRule(Model model) {
        List<Double> thresholds = model.labelThresholds();
        if (thresholds.isEmpty()) {
            return "the most probable label applies";
        }
        List<Integer> lowest = IntStream.range(0, thresholds.size())
                .boxed()
                .sorted(Comparator.comparing(thresholds::get))
                .limit(NAMED_LABELS)
                .toList();
        if (thresholds.size() == 2) {
            double from = thresholds.get(lowest.get(0)) / (thresholds.get(0) + thresholds.get(1));
            return "the label " + model.labels().get(lowest.get(0)) + " applies from a probability of "
                    + NumberFormats.score(from);
        }
        return "the label with the highest ratio of probability to threshold applies ("
                + lowest.stream()
                        .map(label -> model.labels().get(label) + ": " + NumberFormats.score(thresholds.get(label)))
                        .collect(Collectors.joining(", "))
                + (thresholds.size() > NAMED_LABELS ? ", ...)" : ")");
    }
}

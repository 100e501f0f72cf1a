package org.parasift.train.internal.route;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import org.parasift.classify.Model;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.eval.CrossValidator.Fold;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.TopicSetting;

/**
 * Predicts {@code spam} for the rows that a starting model removes, and caches the predictions with its own topic filter and
 * without one. Owned by one thread.
 */
final class BasePredictions {
    private static final List<String> LABELS = CleaningLabels.STANDARD.sorted();

    private final Model base;

    // Compared by identity, because the hash code of a row covers its whole article.
    private final IdentityHashMap<Example, Prediction> filtered = new IdentityHashMap<>();
    private final IdentityHashMap<Example, Prediction> unfiltered = new IdentityHashMap<>();

    BasePredictions(Model base) {
        this.base = base;
    }

    /** Classifies rows with the model as it is. */
    List<Prediction> of(List<Example> rows) {
        return base.judgesSubject() ? cached(base, filtered, rows) : onAnyTopic(rows);
    }

    /** Classifies rows without the topic filter. */
    List<Prediction> onAnyTopic(List<Example> rows) {
        return cached(base.anySubject(), unfiltered, rows);
    }

    /** Classifies rows with the topic filter of a fine-tuned model. */
    List<Prediction> withFilterOf(Model tuned, List<Example> rows) {
        if (!tuned.judgesSubject()) {
            return onAnyTopic(rows);
        }
        Model corrected = TopicSetting.correctedLike(tuned, base);
        return corrected.equals(base)
                ? of(rows)
                : Fold.decided(corrected, LABELS, rows).predictions();
    }

    private static List<Prediction> cached(
            Model model, IdentityHashMap<Example, Prediction> known, List<Example> rows) {
        List<Example> missing =
                rows.stream().filter(row -> !known.containsKey(row)).toList();
        Fold.decided(model, LABELS, missing).predictions().forEach(row -> known.put(row.example(), row));
        return rows.stream().map(row -> Objects.requireNonNull(known.get(row))).toList();
    }
}

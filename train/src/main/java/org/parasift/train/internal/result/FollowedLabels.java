package org.parasift.train.internal.result;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.LabelAgreement;

/**
 * Says how far a trained model follows its own labels.
 *
 * @param counts the numbers of labels that it and the starting model follow
 * @param missed the labels that it does not follow, by cause
 */
public record FollowedLabels(String counts, List<LabelAgreement.Unfollowed> missed) {
    /** Returns empty for single texts, and if both models follow every label. */
    public static Optional<FollowedLabels> of(Outcome.FineTuning run) {
        if (run.corpus().standalone()) {
            return Optional.empty();
        }
        List<Example> rows = run.corpus().counted();
        LabelAgreement start = new LabelAgreement(run.base().model(), rows);
        LabelAgreement trained = new LabelAgreement(run.model(), rows);
        return start.isComplete() && trained.isComplete()
                ? Optional.empty()
                : Optional.of(of(
                        trained,
                        start,
                        run.base().name(),
                        CleaningLabels.of(run.base().model())));
    }

    public static FollowedLabels of(
            LabelAgreement trained, LabelAgreement start, String startName, CleaningLabels labels) {
        String counts = String.format(
                Locale.ROOT,
                "followed: %,d of %,d for %s, %,d of %,d for story (%s: %,d and %,d)",
                trained.followed(true),
                trained.labelled(true),
                labels.spam(),
                trained.followed(false),
                trained.labelled(false),
                startName,
                start.followed(true),
                start.followed(false));
        return new FollowedLabels(counts, trained.unfollowed());
    }
}

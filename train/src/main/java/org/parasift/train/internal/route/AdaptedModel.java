package org.parasift.train.internal.route;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.Model;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.internal.adapt.Adaptation;
import org.parasift.train.internal.result.FollowedLabels;
import org.parasift.train.internal.tuning.AdaptationEffect;
import org.parasift.train.internal.tuning.CleaningLabels;

/**
 * The result of adapting a model to a site.
 *
 * @param names the user's names for the labels
 * @param labelled the labelled data that was learned
 * @param adaptation the model with the standard labels, and its effect on the unlabelled articles
 * @param comparison empty if the labels only correct the topic filter
 */
public record AdaptedModel(
        CleaningLabels names, Corpus labelled, Adaptation adaptation, Optional<Comparison> comparison) {
    /**
     * Compares the paragraph model before and after.
     *
     * @param trainedOn the ids of the articles that trained the original model, and are not scored
     * @param heldOut empty if too few articles can be held out
     * @param followed empty without labels
     */
    public record Comparison(
            List<String> trainedOn, Optional<AdaptationEffect> heldOut, Optional<FollowedLabels> followed) {}

    /** Returns the model to save. */
    public Model model() {
        return names.named(adaptation.model());
    }

    /** Says why the model should not be saved, if so, in the words that follow "the model". */
    public Optional<String> objection() {
        return comparison.flatMap(Comparison::heldOut).flatMap(AdaptationEffect::objection);
    }
}

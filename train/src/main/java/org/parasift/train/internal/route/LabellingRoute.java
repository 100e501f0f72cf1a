package org.parasift.train.internal.route;

import java.util.Optional;
import org.parasift.classify.Model;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.internal.adapt.SiteAdapter;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.tuning.AdaptationEffect;

/**
 * Adapts a model while a user is labelling. It gives the model of {@link SiteRoute}, but reuses the work on the unlabelled
 * articles, and omits the statistics that only {@code adapt} prints.
 */
public record LabellingRoute(SiteAdapter site, Corpus labelled, long seed) implements Route<LabellingRoute.Result> {
    /**
     * The adapted model.
     *
     * @param heldOut its comparison with the original model; empty if too few articles can be held out
     */
    public record Result(Model model, Optional<AdaptationEffect> heldOut) {}

    @Override
    public Result train(Progress progress) {
        Model model = site.adapted(labelled, seed);
        return new Result(model, site.effect(model, labelled, seed));
    }
}

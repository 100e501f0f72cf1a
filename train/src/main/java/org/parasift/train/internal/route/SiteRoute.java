package org.parasift.train.internal.route;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.adapt.Adaptation;
import org.parasift.train.internal.adapt.SiteAdapter;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.result.FollowedLabels;
import org.parasift.train.internal.tuning.CleaningLabels;
import org.parasift.train.internal.tuning.LabelAgreement;

/**
 * Adapts a model to a site, and compares it with the model that it started from.
 *
 * @param names the labels that the adapted model gets
 * @param labelled paragraphs with the standard labels, or whole articles with those of the topic filter
 */
record SiteRoute(Model start, CleaningLabels names, List<? extends ArticleInput> crawl, Corpus labelled, long seed)
        implements Route<AdaptedModel> {
    @Override
    public AdaptedModel train(Progress progress) {
        Model before = CleaningLabels.STANDARD.named(start);
        SiteAdapter site = new SiteAdapter(before, crawl);
        Adaptation adaptation = Adaptation.of(site, labelled, seed);
        // Labels on whole articles leave the paragraph model as it is, so only the filter is cross-validated.
        Optional<AdaptedModel.Comparison> comparison =
                labelled.standalone() ? Optional.empty() : Optional.of(compare(site, before, adaptation.model()));
        return new AdaptedModel(names, labelled, adaptation, comparison);
    }

    private AdaptedModel.Comparison compare(SiteAdapter site, Model before, Model after) {
        List<Example> rows = labelled.counted();
        return new AdaptedModel.Comparison(
                TrainedOn.leaked(ParagraphClassifier.of(before), labelled),
                site.effect(after, labelled, seed, names),
                rows.isEmpty()
                        ? Optional.empty()
                        : Optional.of(FollowedLabels.of(
                                new LabelAgreement(after, rows),
                                new LabelAgreement(before, rows),
                                "before",
                                CleaningLabels.STANDARD)));
    }
}

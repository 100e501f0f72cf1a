package org.parasift.train.internal.report;

import java.util.List;
import org.parasift.classify.Model;
import org.parasift.classify.internal.parts.settings.LabelNames;
import org.parasift.train.internal.tuning.CleaningLabels;

/**
 * The words for what a model removes. A news model removes boilerplate and off-topic articles. Any other model removes text
 * with the user's own labels, and is described in those.
 *
 * @param dropLabels the labels that the model removes
 * @param isNews whether the model has the labels of the built-in one
 */
record RemovalTerms(List<String> dropLabels, boolean isNews) {
    static final RemovalTerms NEWS = new RemovalTerms(List.of(LabelNames.STANDARD.spam()), true);

    RemovalTerms {
        dropLabels = List.copyOf(dropLabels);
    }

    static RemovalTerms of(Model model) {
        boolean isNews = model.dropLabels().equals(NEWS.dropLabels)
                && model.labels().stream().anyMatch(CleaningLabels::namesStory);
        return new RemovalTerms(model.dropLabels(), isNews);
    }

    /** Names the removed text: {@code boilerplate}, or {@code junk or advert}. */
    String removed() {
        if (isNews) {
            return "boilerplate";
        }
        return dropLabels.isEmpty() ? "unwanted text" : String.join(" or ", dropLabels);
    }

    /** Describes an article that is removed whole, whatever its paragraphs are. */
    String unwanted() {
        return isNews ? "off-topic" : "unwanted";
    }

    /** Returns the values that every template of the report can use. */
    View view() {
        return View.of("isNews", isNews).and("removedKind", removed()).and("unwanted", unwanted());
    }
}

package org.parasift.builder.unrelated;

import java.util.Map;
import java.util.Optional;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.parts.unrelated.Evidence;
import org.parasift.classify.internal.parts.unrelated.Inputs;
import org.parasift.classify.internal.parts.unrelated.Regression;
import org.parasift.classify.internal.parts.unrelated.Regressions;
import org.parasift.train.internal.settings.Settings;

/** Fits the regressions for single paragraphs in English, or in the other languages. */
final class SingleTraining {
    private final RegressionTraining notices;
    private final RegressionTraining topics;

    /** Creates an empty problem, given the start of its keys in the settings and the manifest, and the inputs that the topic ignores. */
    SingleTraining(String prefix, Evidence... unused) {
        this.notices = new RegressionTraining(
                prefix + "notice",
                Evidence.TOPIC_SCORE,
                Evidence.INSERTION,
                Evidence.SOFT_NEWS_HIGH,
                Evidence.ADVERTISEMENT,
                Evidence.ADVERTISEMENT_HIGH);
        this.topics = new RegressionTraining(prefix + "single", unused);
    }

    /** Adds a single paragraph, given the subject of its article and the topic that it has on its own. */
    void add(Inputs inputs, Text.Kind kind, Text.Subject subject, Topic topic) {
        if (kind != Text.Kind.ADVERTISEMENT) {
            notices.add(inputs, kind == Text.Kind.NOTICE, 1);
        }
        if (topic.status() != Topic.Status.OFF_TOPIC && (kind.isSpam() || subject == Text.Subject.GEOPOLITICS)) {
            topics.add(inputs, kind.isSpam(), 1);
        }
    }

    boolean canFit() {
        return notices.canFit() && topics.canFit();
    }

    /** Returns the fitted regressions along with one for paragraphs in articles. */
    Regressions fit(Regression inArticle, Settings settings, Map<String, String> manifest) {
        return new Regressions(
                inArticle,
                inArticle.plus(settings.number("unrelated.cautious.offset")),
                notices.fit(settings, manifest),
                Optional.of(topics.fit(settings, manifest)));
    }
}

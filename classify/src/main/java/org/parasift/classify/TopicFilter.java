package org.parasift.classify;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.text.LanguageIdentifier;
import org.parasift.classify.internal.topic.SubwordModel;
import org.parasift.classify.internal.topic.TopicClassifier;
import org.parasift.classify.internal.topic.TopicScorer;
import org.parasift.classify.internal.weights.Logistic;
import org.parasift.features.Page;

/**
 * Decides the topic of an article from its story. An off-topic article gives each of its paragraphs a minimum spam score, so that a
 * paragraph's probability still shows whether it is dropped. The paragraphs' own scores do not change.
 *
 * @param enabled false if the topic is only reported
 */
record TopicFilter(TopicModel model, boolean enabled) {
    /** The score of an article just below the threshold: a spam probability of 0.9. */
    private static final double OFF_TOPIC = 2.2;

    /** Bounds log-odds, which are infinite for probabilities of 0 and 1. */
    private static final double LIMIT = 30;

    void write(ModelWriter to) throws IOException {
        to.writeByte(enabled ? 1 : 0);
        model.write(to);
    }

    static TopicFilter read(ModelReader from) {
        boolean enabled = from.readChoice(2, "topic filter") == 1;
        return new TopicFilter(TopicModel.read(from), enabled);
    }

    TopicFilter readExtension(ModelReader from) {
        return new TopicFilter(model.readExtension(from), enabled);
    }

    /** Holds the topic of the open article, computed on first use. Owned by one thread. */
    static final class State {
        private final TopicClassifier model;
        private final boolean enabled;
        private final @Nullable SubwordModel multilingual;
        private final TopicScorer scorer;
        private final Page page;
        private final IntPredicate isKept;
        private final IntPredicate story = this::isStory;
        private final BitSet tested = new BitSet();
        private final BitSet kept = new BitSet();
        private final double bias;
        private String title = "";
        private boolean english;
        private boolean readsAll;
        private String language = "";
        private double logit;
        private Topic.@Nullable Status status;

        /** Creates the state; {@code isKept} tells whether a paragraph of the page is kept by its own score. */
        State(TopicFilter filter, Page page, IntPredicate isKept) {
            this.model = filter.model.classifier();
            this.enabled = filter.enabled;
            this.multilingual = model.subwords();
            this.scorer = model.scorer();
            this.page = page;
            this.isKept = isKept;
            double threshold = model.threshold();
            this.bias = OFF_TOPIC + Math.max(-LIMIT, Math.min(LIMIT, StrictMath.log(threshold / (1 - threshold))));
        }

        /** Discards the result because the page holds another article. */
        void reset(String newTitle, boolean isEnglish) {
            title = newTitle;
            english = isEnglish;
            readsAll = multilingual == null || page.paragraphs() < 2;
            status = null;
            tested.clear();
        }

        /** Declares that the open article has no boilerplate, which saves scoring its paragraphs. */
        void readAll() {
            readsAll = true;
        }

        Topic topic() {
            return compute() == Topic.Status.NOT_CHECKED ? Topic.NOT_CHECKED : model.topic(logit);
        }

        /** Returns whether the filter marks the article for review. */
        boolean isUncertain() {
            return enabled && compute() == Topic.Status.REVIEW;
        }

        /** Returns the log-odds of spam that the topic alone gives each paragraph. */
        double score() {
            return compute() == Topic.Status.OFF_TOPIC ? bias - logit : -LIMIT;
        }

        /** Returns the terms of {@link #score}; empty if the topic is not checked. */
        List<Reason> reasons() {
            return new ArrayList<>(
                    switch (compute()) {
                        case OFF_TOPIC ->
                            List.of(new Reason("bias", 1, bias), new Reason("topic", Logistic.of(logit), -logit));
                        case NOT_CHECKED -> List.of();
                        case ON_TOPIC, REVIEW -> List.of(new Reason("bias", 1, -LIMIT));
                    });
        }

        /** Returns the contributions of words to the log-odds of the topic. */
        List<Reason> words() {
            return compute() == Topic.Status.NOT_CHECKED ? List.of() : scorer.explain(page, title, story, language);
        }

        private Topic.Status compute() {
            if (status == null) {
                readsAll = readsAll || !hasStory();
                language = english || multilingual == null
                        ? LanguageIdentifier.ENGLISH
                        : TopicScorer.language(page, title, story);
                if (multilingual == null ? english : multilingual.supports(language)) {
                    logit = scorer.logit(page, title, story, language);
                    status = model.status(logit);
                } else {
                    status = Topic.Status.NOT_CHECKED;
                }
            }
            return status;
        }

        private boolean hasStory() {
            for (int p = 0; p < page.paragraphs(); p++) {
                if (isStory(p)) {
                    return true;
                }
            }
            return false;
        }

        private boolean isStory(int paragraph) {
            if (!readsAll && !tested.get(paragraph)) {
                tested.set(paragraph);
                kept.set(paragraph, isKept.test(paragraph));
            }
            return readsAll || kept.get(paragraph);
        }
    }
}

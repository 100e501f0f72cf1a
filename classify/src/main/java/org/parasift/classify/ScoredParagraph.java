package org.parasift.classify;

import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.Layout;
import org.parasift.classify.internal.text.LineForm;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.FeatureVector;
import org.parasift.features.LineMemory;
import org.parasift.features.Page;

/** Holds the inputs and scores of the paragraph that a {@code ParagraphPredictor} scored last. Owned by one thread. */
final class ScoredParagraph {
    /** The index of the topic score in a model with {@link Link#EITHER}. */
    static final int TOPIC = 2;

    final FeatureExtractor extractor;
    final Page page = new Page();
    final FeatureVector features = new FeatureVector();
    final double[] scores;

    /** The origin of the open text; null if it was not preprocessed. */
    @Nullable
    Layout prepared;

    /** The paragraph's index in {@link #page}. */
    int index;

    /** The length of the open text. */
    int textLength;

    long site = LineMemory.siteKey("");

    /** The spam score before fine-tuning. */
    double untuned;

    ScoredParagraph(FeatureExtractor extractor, int outputs) {
        this.extractor = extractor;
        this.scores = new double[outputs];
    }

    /** Returns the paragraph's start in a prepared article; 0 in a standalone text. */
    int start() {
        return prepared == null ? 0 : prepared.article().paragraphs().get(index).start();
    }

    /** Returns the paragraph's exclusive end in a prepared article or a standalone text. */
    int end() {
        return prepared == null
                ? textLength
                : prepared.article().paragraphs().get(index).end();
    }

    /** Returns the paragraph's line form, if it has one. */
    @Nullable
    LineForm form() {
        return prepared == null ? null : LineForm.at(index, prepared.forms());
    }
}

package org.parasift.classify.internal.score;

import org.jspecify.annotations.Nullable;
import org.parasift.classify.Link;
import org.parasift.classify.internal.text.Layout;
import org.parasift.classify.internal.text.LineForm;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.FeatureVector;
import org.parasift.features.LineMemory;
import org.parasift.features.Page;

/** Holds the inputs and scores of the paragraph that a {@code ParagraphPredictor} scored last. Owned by one thread. */
public final class ScoredParagraph {
    /** The index of the topic score in a model with {@link Link#EITHER}. */
    public static final int TOPIC = 2;

    public final FeatureExtractor extractor;
    public final Page page = new Page();
    final FeatureVector features = new FeatureVector();
    public final double[] scores;

    /** The origin of the open text; null if it was not preprocessed. */
    @Nullable
    public Layout prepared;

    /** The paragraph's index in {@link #page}. */
    public int index;

    /** The length of the open text. */
    public int textLength;

    public long site = LineMemory.siteKey("");

    /** The spam score before fine-tuning. */
    double untuned;

    public ScoredParagraph(FeatureExtractor extractor, int outputs) {
        this.extractor = extractor;
        this.scores = new double[outputs];
    }

    /** Returns the paragraph's start in a prepared article; 0 in a standalone text. */
    public int start() {
        return prepared == null ? 0 : prepared.article().paragraphs().get(index).start();
    }

    /** Returns the paragraph's exclusive end in a prepared article or a standalone text. */
    public int end() {
        return prepared == null
                ? textLength
                : prepared.article().paragraphs().get(index).end();
    }

    /** Returns the paragraph's line form, if it has one. */
    @Nullable
    public LineForm form() {
        return prepared == null ? null : LineForm.at(index, prepared.forms());
    }
}

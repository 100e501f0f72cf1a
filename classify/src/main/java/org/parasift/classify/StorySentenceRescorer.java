package org.parasift.classify;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.score.ScoredParagraph;
import org.parasift.classify.internal.score.Scoring;
import org.parasift.classify.internal.text.Layout;

/**
 * Rescues story sentences that have boilerplate attached. Each such paragraph is reduced to its most story-like sentence, and
 * the article is scored once more.
 */
final class StorySentenceRescorer implements Rescorer {
    private final ParagraphPredictor reduced;

    /** The article whose reduced form is open. */
    private @Nullable Layout source;

    StorySentenceRescorer(Scoring scoring) {
        this.reduced = new ParagraphPredictor(scoring);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a cache check
    public @Nullable ParagraphPredictor rescore(ParagraphPredictor whole, ParagraphResult result) {
        int index = whole.paragraph().index;
        Layout layout = whole.paragraph().prepared;
        if (layout == null || storySentence(whole).isEmpty()) {
            return null;
        }
        if (source != layout) {
            openReduced(whole, layout);
            whole.predict(index);
        }
        reduced.inherit(whole);
        reduced.predict(index);
        double spam = reduced.probabilities()[1];
        if (!(spam < result.probabilities[1])) {
            return null;
        }
        result.set(spam > 0.5 ? 1 : 0, reduced.probabilities());
        result.basis = result.isSpam() ? result.basis : Basis.SENTENCES;
        return reduced;
    }

    private void openReduced(ParagraphPredictor whole, Layout layout) {
        List<String> texts = new ArrayList<>();
        for (int p = 0; p < layout.article().paragraphs().size(); p++) {
            whole.predict(p);
            String sentence = storySentence(whole);
            texts.add(sentence.isEmpty() ? layout.article().text(p) : sentence);
        }
        source = layout;
        reduced.open(layout.article(), layout.with(texts));
    }

    /** Returns the story sentence of the last paragraph if that scored as boilerplate, or else an empty string. */
    private static String storySentence(ParagraphPredictor whole) {
        ScoredParagraph paragraph = whole.paragraph();
        return paragraph.scores[0] > 0 ? whole.trees().storySentence(paragraph.index) : "";
    }
}

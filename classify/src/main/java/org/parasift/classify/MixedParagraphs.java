package org.parasift.classify;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.Layout;

/**
 * Finds story sentences that have boilerplate attached. Each such paragraph is reduced to its most story-like sentence, and the
 * article is scored once more. Owned by one thread.
 */
final class MixedParagraphs {
    private final ParagraphPredictor reduced;
    private @Nullable Layout source;
    private @Nullable Layout open;

    /** Uses a predictor of its own, from {@link ParagraphPredictor#forParts}. */
    MixedParagraphs(ParagraphPredictor reduced) {
        this.reduced = reduced;
    }

    void at(long site) {
        reduced.at(site);
    }

    /**
     * Scores a paragraph's story sentence in the paragraph's place.
     *
     * @param whole the predictor that has {@code layout} open; it is left at {@code paragraph}
     * @return the predictor that holds the result
     */
    @SuppressWarnings("ReferenceEquality") // a cache check
    ParagraphPredictor score(ParagraphPredictor whole, Layout layout, int paragraph) {
        if (source != layout || open == null) {
            List<String> texts = new ArrayList<>();
            for (int p = 0; p < layout.article().paragraphs().size(); p++) {
                whole.predict(p);
                String sentence = whole.scores()[0] > 0 ? whole.storySentence(p) : "";
                texts.add(sentence.isEmpty() ? layout.article().text(p) : sentence);
            }
            whole.predict(paragraph);
            source = layout;
            open = layout.with(texts);
            reduced.open(open.article());
            reduced.trees().set(open);
        }
        reduced.predict(paragraph);
        return reduced;
    }
}

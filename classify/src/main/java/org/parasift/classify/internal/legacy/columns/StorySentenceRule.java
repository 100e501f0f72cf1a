package org.parasift.classify.internal.legacy.columns;

import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.lines.LineForm;

/** Decides which sentence of a paragraph with boilerplate wording is story text. A model is calibrated with one rule. */
public interface StorySentenceRule {
    /** The rule of models with {@link VoiceColumns}, and of those without a second stage. */
    StorySentenceRule STANDARD = new StorySentenceRule() {
        @Override
        public boolean appliesTo(@Nullable LineForm form) {
            // Corrections and link text paraphrase the story without being part of it.
            return form != LineForm.NOTE && form != LineForm.LINKS;
        }

        @Override
        public String select(SentenceScores sentences) {
            return sentences.storySentence();
        }

        @Override
        public boolean searchesUnseparatedText() {
            return true;
        }
    };

    /** Returns whether a line of this form can have a story sentence. */
    boolean appliesTo(@Nullable LineForm form);

    /** Returns the story sentence of the open paragraph, or an empty string. */
    String select(SentenceScores sentences);

    /** Returns whether a paragraph without a story sentence is searched for one that no punctuation separates. */
    boolean searchesUnseparatedText();
}

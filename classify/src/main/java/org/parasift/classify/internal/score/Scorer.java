package org.parasift.classify.internal.score;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Reason;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.features.internal.recipe.Extractor;

/** The weights, trees or network of a text model, which compute the raw scores of paragraphs. Immutable and thread-safe. */
public interface Scorer {
    /** Returns the number of scores: one per label, or a single one for the second of two labels. */
    int outputs();

    /** Returns whether the scores, under a link function, come down to one that a {@link Correction} can change. */
    default boolean acceptsCorrection(Link link) {
        return false;
    }

    /** Returns whether a score can exceed the sum of its {@linkplain Worker#reasons terms}, through run smoothing. */
    default boolean smoothsRuns() {
        return false;
    }

    /** Throws {@link IllegalArgumentException} unless a recipe has the dense features that the scorer refers to. */
    default void requireColumns(List<String> recipe) {}

    /** Creates the state of one thread, for the texts that are opened in {@code text}. */
    Worker worker(Extractor extractor, PreparedText text);

    /** Scores the paragraphs of the open text. Owned by one thread. */
    interface Worker {
        /** Starts another text. The layout is null for a single text and for models that read articles as they are. */
        void reset(@Nullable Layout layout);

        /** Declares that only a few paragraphs of each text will be scored, so that batches would waste work. */
        default void expectFewParagraphs() {}

        /** Writes a paragraph's scores. */
        void score(int paragraph, double[] into);

        /** Returns a mutable list of the terms that sum exactly to one score, without run smoothing. */
        List<Reason> reasons(int paragraph, int output);

        /** Returns whether the last scores depend on more than a linear model's bias. */
        default boolean knowsFeatures() {
            return true;
        }

        /** Returns whether the model has weights for none of a paragraph's words, and reads them only through vectors. */
        default boolean reliesOnVectors(int paragraph) {
            return false;
        }

        /** Returns the kind of boilerplate that a paragraph is most like, if the model predicts one. */
        default Optional<Output> kind(int paragraph) {
            return Optional.empty();
        }

        /** Returns whether the scored text is an error, bot-check or region-block page. */
        default boolean isErrorPage() {
            return false;
        }

        /** Returns the story sentence of a scored paragraph that also has boilerplate wording, or an empty string. */
        default String storySentence(int paragraph) {
            return "";
        }
    }
}

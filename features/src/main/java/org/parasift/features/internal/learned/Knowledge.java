package org.parasift.features.internal.learned;

import java.util.Optional;
import org.parasift.features.internal.sparse.IdfTable;

/**
 * The data that feature families learn from training texts, stored in a model with its weights. Parts that the recipe
 * does not require are empty.
 *
 * @param idf the idf of sparse features, for tf-idf recipes
 * @param lexicon the idf and vector of each word, for {@code CohesionColumns}, {@code MeaningColumns} and
 *     {@code PassageColumns}
 * @param memory lines seen in other articles, for {@code MemoryColumns}
 * @param scorer linear text models, for {@code TextScoreColumns}
 */
public record Knowledge(
        Optional<IdfTable> idf, Optional<Lexicon> lexicon, Optional<LineMemory> memory, Optional<TextScorer> scorer) {
    /** No learned data. */
    public static final Knowledge NONE =
            new Knowledge(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    /**
     * {@return a copy with these idf weights}
     *
     * @param learned the weights
     */
    public Knowledge with(IdfTable learned) {
        return new Knowledge(Optional.of(learned), lexicon, memory, scorer);
    }

    /**
     * {@return a copy with this lexicon}
     *
     * @param learned the lexicon
     */
    public Knowledge with(Lexicon learned) {
        return new Knowledge(idf, Optional.of(learned), memory, scorer);
    }

    /**
     * {@return a copy with this line memory}
     *
     * @param learned the memory
     */
    public Knowledge with(LineMemory learned) {
        return new Knowledge(idf, lexicon, Optional.of(learned), scorer);
    }

    /**
     * {@return a copy with this text scorer}
     *
     * @param learned the scorer
     */
    public Knowledge with(TextScorer learned) {
        return new Knowledge(idf, lexicon, memory, Optional.of(learned));
    }
}

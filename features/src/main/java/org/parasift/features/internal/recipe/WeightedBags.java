package org.parasift.features.internal.recipe;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.family.SparseFamily;
import org.parasift.features.internal.family.WordGrams;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.features.internal.sparse.IdfTable;
import org.parasift.features.internal.sparse.KeyNames;
import org.parasift.features.internal.sparse.Weighting;

/** Counts the features of a recipe's bag families and weighs them. Immutable and thread-safe. */
final class WeightedBags {
    private final SparseFamily[] bags;
    private final Weighting weighting;
    private final @Nullable IdfTable idf;

    WeightedBags(List<SparseFamily> bags, Weighting weighting, @Nullable IdfTable idf) {
        this.bags = bags.toArray(new SparseFamily[0]);
        this.weighting = weighting;
        this.idf = weighting.idf() ? idf : null;
    }

    /** Writes the weighted features of a paragraph. */
    void extract(AnalyzedPage page, int paragraph, FeatureBuffer into) {
        into.clear();
        for (SparseFamily bag : bags) {
            bag.count(page, paragraph, into);
        }
        weigh(into);
    }

    void weigh(FeatureBuffer counts) {
        counts.weigh(weighting, idf);
    }

    /** Adds the names of the features of a paragraph; {@code words} are the folded texts of its tokens. */
    void names(AnalyzedPage page, int paragraph, List<String> words, KeyNames into) {
        for (SparseFamily bag : bags) {
            bag.names(page, paragraph, words, into);
        }
    }

    /** Returns the word n-gram family if it is the only sparse family, and null otherwise. */
    @Nullable
    WordGrams onlyWords() {
        return bags.length == 1 && bags[0] instanceof WordGrams words ? words : null;
    }
}

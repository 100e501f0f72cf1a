package org.parasift.classify.internal.score;

import java.util.Optional;
import org.parasift.classify.Basis;
import org.parasift.classify.Explanation;
import org.parasift.classify.Verdict;

/** Scores the units of one article, and explains these scores. The article's topic has no effect on them. */
public interface UnitScorer {
    /** The index of a news model's score for boilerplate. */
    int BOILERPLATE = 0;

    /** The index of a news model's topic score. It follows the scores for boilerplate and for unrelated text. */
    int TOPIC = 2;

    /**
     * Writes the scores of a unit.
     *
     * @return whether they depend on the unit at all, rather than on a linear model's bias alone
     */
    boolean score(int unit, double[] into);

    /** Returns the number of scores that describe the unit itself. Any further ones describe the article's topic. */
    default int ownOutputs() {
        return 1;
    }

    /** Returns the conversion of the scores to probabilities. */
    OutputLayer outputLayer();

    /** Returns the evidence behind a unit's scores. */
    Basis basis(int unit);

    /** Splits one score of a unit into the contributions of features. */
    Explanation explain(Verdict verdict, int unit, int output);

    /** Returns the kind of boilerplate that a unit is most like, if the model predicts one. */
    default Optional<Output> kind(int unit) {
        return Optional.empty();
    }

    /** Returns whether a unit's words count only through pretrained vectors, because none occurred in training. */
    default boolean reliesOnVectors(int unit) {
        return false;
    }

    /** Returns whether the scores come from the separate trees that earlier models have for other languages. */
    default boolean hasLanguageNeutralTrees() {
        return false;
    }

    /** Returns whether the scores come from the markup of a web page. */
    default boolean readsMarkup() {
        return false;
    }
}

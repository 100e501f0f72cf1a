package org.parasift.classify.internal.model;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.format.TreeSection;
import org.parasift.classify.internal.math.tree.Ensemble;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.score.BoostedScorer;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.recipe.Recipe;

/** A general text classifier with boosted trees over the recipe's dense features, from Tribuo's XGBoost trainer. */
public final class BoostedEngine extends Engine {
    private final Ensemble trees;

    /** Creates an engine whose trees have one output per label, or one for the second of two labels. */
    BoostedEngine(CommonParts common, Ensemble trees) {
        super(common, new BoostedScorer(trees));
        this.trees = trees;
    }

    /** Creates an engine from trees with one output per label, to which softmax applies. */
    public static BoostedEngine of(Recipe recipe, List<String> labels, Trees trees) {
        Trees own = labels.size() == 2 && trees.outputs() == 2 ? trees.difference() : trees;
        return new BoostedEngine(new CommonParts(recipe, labels, Link.SOFTMAX, Knowledge.NONE), own.ensemble());
    }

    @Override
    void writeScorer(ModelWriter out) throws IOException {
        TreeSection.writeLinked(common().link(), trees, out);
    }

    TreeStages stages() {
        return new TreeStages(new Trees(trees), Optional.empty(), Optional.empty());
    }

    @Override
    public boolean canBeFineTuned() {
        return scorer().acceptsCorrection(common().link());
    }

    @Override
    Engine with(CommonParts other) {
        return new BoostedEngine(other, trees);
    }
}

package org.parasift.classify;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.internal.legacy.ContextScorer;
import org.parasift.classify.internal.legacy.OldTrees;
import org.parasift.classify.internal.legacy.TreeScorer;
import org.parasift.classify.internal.math.tree.RunSmoothing;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.model.CommonParts;
import org.parasift.classify.internal.model.FineTuning;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NetworkEngine;
import org.parasift.classify.internal.model.NewsParts;
import org.parasift.classify.internal.model.TreeStages;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.recipe.Recipe;

/** Creates old tree models, and gives a model the parts that otherwise come only from a stored file. */
public final class TreeParts {
    private TreeParts() {}

    /** Creates an old tree model. Under softmax, two outputs become one, as training stored them. */
    public static ModelImpl model(Recipe recipe, List<String> labels, Link link, Trees trees, Knowledge knowledge) {
        Trees own = labels.size() == 2 && trees.outputs() == 2 && link == Link.SOFTMAX ? trees.difference() : trees;
        TreeScorer scorer = new TreeScorer(own.ensemble(), Optional.empty(), Optional.empty());
        return ModelImpl.of(OldTrees.of(new CommonParts(recipe, labels, link, knowledge), scorer, NewsParts.NONE));
    }

    public static TreeScorer scorer(Model model) {
        return (TreeScorer) ModelImpl.of(model).engine().scorer();
    }

    public static TreeStages stages(Model model) {
        return ModelImpl.of(model).engine().trees().orElseThrow();
    }

    public static ModelImpl smoothed(Model model, RunSmoothing smoothing) {
        TreeScorer own = scorer(model);
        return with(model, new TreeScorer(own.trees(), Optional.of(smoothing), own.second()));
    }

    /** Adds trees over the {@link #secondColumns}. */
    public static ModelImpl withSecondStage(Model model, Trees second) {
        TreeScorer own = scorer(model);
        return with(model, new TreeScorer(own.trees(), own.smoothing(), Optional.of(second.ensemble())));
    }

    private static ModelImpl with(Model model, TreeScorer scorer) {
        ModelImpl own = ModelImpl.of(model);
        return own.with(OldTrees.of(own.engine().common(), scorer, own.engine().newsParts()));
    }

    /** Gives a news model the trees that another has for other languages. */
    public static ModelImpl withOtherLanguages(Model model, Model donor) {
        ModelImpl own = ModelImpl.of(model)
                .withNewsParts(parts -> parts.withOtherLanguages(
                        ModelImpl.of(donor).engine().newsParts().otherLanguages()));
        return own.engine() instanceof NetworkEngine network ? own.with(OldTrees.withOtherLanguageTrees(network)) : own;
    }

    public static ModelImpl withKnowledge(Model model, Knowledge knowledge) {
        ModelImpl own = ModelImpl.of(model);
        return own.with(own.engine().with(own.engine().common().withKnowledge(knowledge)));
    }

    /** Adds a correction, which a stored tree model can have too. */
    public static ModelImpl corrected(Model model, FineTuning tuning) {
        ModelImpl own = ModelImpl.of(model);
        return own.with(own.engine().with(own.engine().common().plus(tuning)));
    }

    /** Lists the inputs of a second stage. */
    public static List<String> secondColumns(Model model) {
        return ContextScorer.names(ModelImpl.of(model).pipeline().extractor().columns());
    }
}

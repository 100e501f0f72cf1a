package org.parasift.classify.internal.model;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.Model;
import org.parasift.classify.internal.legacy.ContextScorer;
import org.parasift.classify.internal.legacy.TreeScorer;
import org.parasift.classify.internal.math.tree.RunSmoothing;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.parts.network.NetworkSwitches;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.recipe.Recipe;

/** Creates old tree models, and gives a model the parts that otherwise come only from a stored file. */
public final class TreeParts {
    private TreeParts() {}

    /** Creates an old tree model. Under softmax, two outputs become one, as training stored them. */
    public static ModelImpl model(Recipe recipe, List<String> labels, Link link, Trees trees, Knowledge knowledge) {
        Trees own = labels.size() == 2 && trees.outputs() == 2 && link == Link.SOFTMAX ? trees.difference() : trees;
        TreeScorer scorer = new TreeScorer(own.ensemble(), Optional.empty(), Optional.empty());
        return ModelImpl.of(engine(new CommonParts(recipe, labels, link, knowledge), scorer, NewsParts.NONE));
    }

    private static Engine engine(CommonParts common, TreeScorer scorer, NewsParts news) {
        return common.link() == Link.EITHER
                ? new NewsTreeEngine(common, scorer, news)
                : new LabelTreeEngine(common, scorer);
    }

    /** Gives a network the switches of an earlier release. */
    public static ModelImpl withSwitches(Model model, NetworkSwitches switches) {
        ModelImpl own = ModelImpl.of(model);
        return own.with(((NetworkEngine) own.engine()).with(switches));
    }

    public static TreeScorer scorer(Model model) {
        return (TreeScorer) ModelImpl.of(model).engine().scorer();
    }

    public static TreeStages stages(Model model) {
        return ModelDescription.trees(ModelImpl.of(model).engine()).orElseThrow();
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
        return own.with(engine(
                own.engine().common(),
                scorer,
                NewsModel.find(own).map(NewsModel::parts).orElse(NewsParts.NONE)));
    }

    /** Gives a news model the trees that another has for other languages. */
    public static ModelImpl withOtherLanguages(Model model, Model donor) {
        return NewsModel.of(model)
                .withParts(parts ->
                        parts.withOtherLanguages(NewsModel.of(donor).parts().otherLanguages()));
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
        return ContextScorer.names(ModelImpl.of(model).engine().extractor().columns());
    }
}

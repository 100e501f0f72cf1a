package org.parasift.classify;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.internal.legacy.ContextScorer;
import org.parasift.classify.internal.legacy.TreeScorer;
import org.parasift.classify.internal.math.tree.RunSmoothing;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.model.ModelImpl;

/** Gives a tree model the parts that otherwise come only from a stored file. */
public final class TreeParts {
    private TreeParts() {}

    public static Model smoothed(Model model, RunSmoothing smoothing) {
        TreeScorer own = (TreeScorer) ModelImpl.of(model).scorer();
        return ModelImpl.of(model).with(new TreeScorer(own.trees(), Optional.of(smoothing), own.second()));
    }

    /** Adds trees over the {@link #secondColumns}. */
    public static Model withSecondStage(Model model, Trees second) {
        TreeScorer own = (TreeScorer) ModelImpl.of(model).scorer();
        return ModelImpl.of(model).with(new TreeScorer(own.trees(), own.smoothing(), Optional.of(second.ensemble())));
    }

    /** Lists the inputs of a second stage. */
    public static List<String> secondColumns(Model model) {
        return ContextScorer.names(ModelImpl.of(model).pipeline().extractor().columns());
    }
}

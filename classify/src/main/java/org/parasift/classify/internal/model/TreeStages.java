package org.parasift.classify.internal.model;

import java.util.Optional;
import org.parasift.classify.internal.math.tree.RunSmoothing;
import org.parasift.classify.internal.math.tree.Trees;

/**
 * The trees of a model, for describing it.
 *
 * @param smoothing the smoothing of one score across neighbouring paragraphs
 * @param second the trees that score each paragraph again, in its context
 */
public record TreeStages(Trees first, Optional<RunSmoothing> smoothing, Optional<Trees> second) {}

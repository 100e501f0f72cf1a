/**
 * Assembles and runs the passes of a prediction. Internal: may change in any release.
 *
 * <p>Read {@code Passes} first: it has their order. {@code NetworkPasses} or {@code GeneralPasses} selects the passes for text from a
 * {@code CompiledModel}, and {@code PagePasses} those for a web page. {@code Analyzer} opens an input, runs them and
 * caches the resulting table. {@code RemovalReasons} describes a dropped unit in words.
 *
 * <p>The passes that every model has are here: {@code LinePass}, {@code PredictionPass}, {@code DecisionPass} and {@code
 * LineResultPass}. The others are in the packages of their parts.
 */
@NullMarked
package org.parasift.classify.internal.pipeline;

import org.jspecify.annotations.NullMarked;

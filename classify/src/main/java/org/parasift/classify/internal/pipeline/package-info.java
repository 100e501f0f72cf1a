/**
 * Runs the passes of a prediction. Internal: may change in any release.
 *
 * <p>Read {@code Passes} first: it has their order. An engine selects the passes for text, given the {@code DecisionRules}.
 * {@code PagePasses} has those for a web page, and {@code PageReading} what they need of the engine. {@code Analyzer} opens an input, runs them and
 * caches the resulting table. {@code RemovalReasons} describes a dropped unit in words.
 *
 * <p>The passes that every model has are here: {@code LinePass}, {@code PredictionPass}, {@code DecisionPass} and {@code
 * LineResultPass}. The others are in the packages of their parts.
 */
@NullMarked
package org.parasift.classify.internal.pipeline;

import org.jspecify.annotations.NullMarked;

/**
 * Assembles and runs the passes of a prediction. Internal: may change in any release.
 *
 * <p>Read {@code Passes} first: it has their order. {@code NetworkPasses} or {@code GeneralPasses} selects the passes for text from a
 * {@code CompiledModel}, and {@code PagePasses} those for a web page. {@code Analyzer} opens an input, runs them and
 * caches the resulting table. {@code RemovalReasons} describes a dropped unit in words.
 *
 * <p>Then read the subpackages, each of which uses only those after it:
 *
 * <ol>
 *   <li>{@code pass} has one class per pass.
 *   <li>{@code safeguard.Safeguard} is the table of reasons to keep a paragraph that scores as spam.
 *   <li>{@code unit.UnitTable} is what the passes read and write.
 *   <li>{@code score.UnitScorer} applies a learned part to the units, and explains its scores.
 * </ol>
 */
@NullMarked
package org.parasift.classify.internal.pipeline;

import org.jspecify.annotations.NullMarked;

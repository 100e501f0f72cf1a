/**
 * Implements each kind of model. Internal: may change in any release.
 *
 * <p>Start with {@code ModelImpl}, which joins an {@code Engine}, the site templates and the {@code ModelMetadata}. An engine
 * owns the trained parts of one kind, checks that they match, and assembles their passes:
 *
 * <ul>
 *   <li>{@code LinearEngine} and {@code BoostedEngine} are general text classifiers. They need only the {@code CommonParts}.
 *   <li>A {@code NewsEngine} adds the {@code NewsParts}, and {@code NetworkEngine} also the {@code NetworkParts}.
 *   <li>{@code LabelTreeEngine} and {@code NewsTreeEngine} run old tree models, whose parts are in {@code internal.legacy}.
 * </ul>
 *
 * <p>{@code Pipeline} gives an engine the settings of its model, and {@code ModelSections} reads and writes the file.
 *
 * <p>Other modules change a model through a view. {@code NewsModel} and {@code NetworkModel} require that kind of model.
 * {@code FeatureWeights}, {@code ModelLabels} and {@code SelfChecks} accept any.
 */
@NullMarked
package org.parasift.classify.internal.model;

import org.jspecify.annotations.NullMarked;

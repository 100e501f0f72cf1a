/**
 * Implements each kind of model. Internal: may change in any release.
 *
 * <p>Start with {@code ModelImpl}, which joins an {@code Engine}, the site templates and the {@code ModelMetadata}. An engine
 * owns the trained parts of one kind, their checks, their file sections and their passes:
 *
 * <ul>
 *   <li>{@code LinearEngine} and {@code BoostedEngine} are general text classifiers. They need only the {@code CommonParts}.
 *   <li>A {@code NewsEngine} adds the {@code NewsParts}, and {@code NetworkEngine} also the {@code NetworkParts}.
 *   <li>The engines of old tree models are in {@code internal.legacy}.
 * </ul>
 *
 * <p>{@code Pipeline} compiles any engine for prediction. {@code MarkupModel} is the separate model for web pages.
 */
@NullMarked
package org.parasift.classify.internal.model;

import org.jspecify.annotations.NullMarked;

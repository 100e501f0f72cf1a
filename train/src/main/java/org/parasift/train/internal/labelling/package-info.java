/**
 * What the labelling page works on. Internal: may change in any release.
 *
 * <p>Start with {@link LabelApi}, which answers the page's requests. {@link Labelling} holds the articles of an {@link ArticleSample},
 * and {@link LabelFile} saves their labels. {@code SiteTraining} adapts the model in the background. {@link ModelSaving} saves it, and
 * {@code CleaningChanges} finds what it changes. {@link LabelMerge} joins the labels of two people.
 */
@NullMarked
package org.parasift.train.internal.labelling;

import org.jspecify.annotations.NullMarked;

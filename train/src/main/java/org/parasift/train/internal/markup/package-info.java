/**
 * Training and scoring of the markup model on web pages with known article text. This package is mostly for maintainers
 * of the built-in model.
 *
 * <p>Start with {@code MarkupTraining}, which prepares the pages for {@code PageModelFitter}.
 * {@code LabelledPage} reads the data, and {@code WordGrams} compares texts.
 */
@NullMarked
package org.parasift.train.internal.markup;

import org.jspecify.annotations.NullMarked;

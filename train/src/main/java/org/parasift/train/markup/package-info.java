/**
 * Training and scoring of the markup model on web pages with known article text.
 *
 * <p>Start with {@code MarkupTraining}, which prepares the pages for {@code PageModelFitter}.
 * {@code LabelledPage} reads the data, and {@code WordGrams} compares texts.
 */
@NullMarked
package org.parasift.train.markup;

import org.jspecify.annotations.NullMarked;

/**
 * Fits and measures the model that decides site templates. Not public API.
 *
 * <p>Start with {@code TemplateTraining} and {@code TemplateBenchmark}. {@code SiteCorpora} reads their data, and
 * {@code TrainingSamples} derives the training corpora from it.
 */
@NullMarked
package org.parasift.bench.internal.templates;

import org.jspecify.annotations.NullMarked;

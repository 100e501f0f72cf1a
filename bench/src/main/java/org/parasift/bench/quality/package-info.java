/**
 * Measures the accuracy of the news model. Start with {@link org.parasift.bench.quality.QualityRun}, which cross-validates it and
 * writes the tables. {@code ValidationResults} holds the predictions, and {@code TestSplices} inserts text from unrelated articles
 * into test articles. {@link org.parasift.bench.quality.CostBenefitRun} measures the model without each of its parts,
 * using {@code Ablation} to train and score the variants.
 */
@NullMarked
package org.parasift.bench.quality;

import org.jspecify.annotations.NullMarked;

/**
 * HTML reports on training, evaluation and cleaning. {@link Report} assembles the sections, {@link Findings} collects errors
 * fold by fold and {@link LearningCurve} trains on subsets of the data. {@link FeatureDescriptions} describes features and {@link Context}
 * describes the surroundings of a paragraph. {@link CleaningReport} shares the same templates.
 */
@NullMarked
package org.parasift.train.internal.report;

import org.jspecify.annotations.NullMarked;

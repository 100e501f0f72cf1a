/**
 * The HTML report about a model and its scores. {@link org.parasift.train.report.Report} orders the sections, each a class
 * {@code NameSection}. {@link org.parasift.train.report.Findings} collects errors and articles fold by fold, with the reasons
 * of the model that scored them; {@link org.parasift.train.report.LearningCurve} trains on parts of the data.
 * {@link org.parasift.train.report.Wording} puts features into words, {@link org.parasift.train.report.Context} says what
 * surrounds a paragraph. {@code Charts} draws on a {@code Plot}; the sections supply values to the Mustache templates, and
 * {@code CleaningReport} shares them. All text goes through {@code Html}, which escapes it.
 */
@NullMarked
package org.parasift.train.report;

import org.jspecify.annotations.NullMarked;

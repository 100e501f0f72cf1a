/**
 * Trains models from scratch. Internal: may change in any release. {@code DefaultSettings} derives the default learner from the data.
 * {@code Candidates} lists the settings of a run and selects among them, and
 * {@code LinearTraining} cross-validates, calibrates and fits one. {@code MultiLabelValidation} scores one on multi-label data.
 */
@NullMarked
package org.parasift.train.internal.scratch;

import org.jspecify.annotations.NullMarked;

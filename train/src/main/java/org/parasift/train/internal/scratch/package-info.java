/**
 * Trains models from scratch. Internal: may change in any release. {@code Candidates} lists the settings and selects among them, and
 * {@code LinearTraining} cross-validates, calibrates and fits one. {@code MultiLabelValidation} scores one on multi-label data.
 */
@NullMarked
package org.parasift.train.internal.scratch;

import org.jspecify.annotations.NullMarked;

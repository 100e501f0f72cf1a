/**
 * Writes one prediction per record. Internal: may change in any release. Start with {@link PredictJob}, which takes a
 * {@link TextPredictor} for either kind of model. {@code DoubtfulSink} selects the rows that are most worth labelling.
 */
@NullMarked
package org.parasift.train.internal.predict;

import org.jspecify.annotations.NullMarked;

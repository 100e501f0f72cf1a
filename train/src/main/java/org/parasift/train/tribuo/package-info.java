/**
 * Parasift's data readers and features for Tribuo programs. {@link org.parasift.train.tribuo.CorpusDataSource} turns
 * labelled articles or texts into Tribuo examples, and {@link org.parasift.train.tribuo.NgramPipeline} provides the n-gram
 * features to Tribuo's own text loaders. Parasift's solvers are available as {@link org.parasift.train.fit.SolverTrainer}.
 */
@NullMarked
package org.parasift.train.tribuo;

import org.jspecify.annotations.NullMarked;

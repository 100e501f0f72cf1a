/**
 * Provides Parasift's data readers and features to Tribuo programs.
 *
 * <pre>{@code
 * var dataset = new MutableDataset<>(CorpusDataSource.read(Path.of("articles.csv")));
 * Model<Label> model = new LogisticRegressionTrainer().train(dataset);
 * }</pre>
 *
 * <p>Start with {@link CorpusDataSource}, which turns labelled articles or texts into Tribuo examples.
 * {@link NgramPipeline} provides the n-gram features to Tribuo's own text loaders. Parasift's solvers are available as
 * {@link org.parasift.train.fit.SolverTrainer}.
 */
@NullMarked
package org.parasift.train.tribuo;

import org.jspecify.annotations.NullMarked;

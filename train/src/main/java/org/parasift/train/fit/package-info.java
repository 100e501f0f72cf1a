/**
 * Selects the algorithm that trains a model.
 *
 * <pre>{@code
 * TrainerSpec svm = TrainerSpec.parse("liblinear(loss=svm,cost=0.3)");
 * TrainerConfig forest = TrainerConfig.read(Path.of("random-forest.xml")); // for trainer(forest)
 * TrainingResult result = Training.of(Path.of("articles.csv")).trainer(svm).run();
 * }</pre>
 *
 * <p>Start with {@link TrainerSpec}, which is a built-in solver or a Tribuo trainer in a {@link TrainerConfig}.
 * {@link SolverTrainer} provides the built-in solvers to Tribuo programs, and returns a {@link SolverModel}. Saved Tribuo
 * models hold the names of these two classes.
 */
@NullMarked
package org.parasift.train.fit;

import org.jspecify.annotations.NullMarked;

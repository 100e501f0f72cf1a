package org.parasift.train.internal.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.TrainerConfig;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.solver.FeatureMatrix;
import org.parasift.train.internal.solver.LibLinearProblem;
import org.parasift.train.internal.solver.LibLinearTrainer;
import org.parasift.train.internal.solver.LinearFit;
import org.parasift.train.internal.solver.MultinomialDescent;
import org.tribuo.Feature;
import org.tribuo.Model;
import org.tribuo.MutableDataset;
import org.tribuo.Trainer;
import org.tribuo.classification.Label;
import org.tribuo.classification.LabelFactory;
import org.tribuo.classification.liblinear.LibLinearClassificationTrainer;
import org.tribuo.classification.liblinear.LinearClassificationType;
import org.tribuo.classification.liblinear.LinearClassificationType.LinearType;
import org.tribuo.classification.mnb.MultinomialNaiveBayesTrainer;
import org.tribuo.classification.sgd.linear.LinearSGDTrainer;
import org.tribuo.classification.sgd.objectives.LogMulticlass;
import org.tribuo.impl.ArrayExample;
import org.tribuo.math.optimisers.AdaGrad;
import org.tribuo.provenance.SimpleDataSourceProvenance;

/** Our trainers against Tribuo's own, over the same rows in Tribuo's data set. */
class LinearTrainerTest {
    @ParameterizedTest
    @ValueSource(ints = {2, 5, 9})
    void logisticTakesTribuosSteps(int labels) {
        same(rows(labels), new TrainerSpec.Logistic(4, 0.7, 0.1), logistic());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5, 9})
    void weightsOfRowsScaleTribuosSteps(int labels) {
        FeatureMatrix rows = rows(labels);
        float[] weights = new float[rows.size()];
        for (int r = 0; r < weights.length; r++) {
            weights[r] = 0.1f + r % 4;
        }
        same(rows.weighing(weights), new TrainerSpec.Logistic(4, 0.7, 0.1), logistic());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5})
    void tribuosNaiveBayesIsExportedWithItsProbabilities(int labels) {
        TrainerSpec exported = new TrainerSpec.Tribuo(TrainerConfig.of(new MultinomialNaiveBayesTrainer(0.5)));
        same(rows(labels), exported, new MultinomialNaiveBayesTrainer(0.5));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5})
    void libLinearFindsTribuosWeights(int labels) {
        FeatureMatrix rows = rows(labels);
        LibLinearProblem spec = new LibLinearProblem(false, 1, 0.01, false);
        same(
                rows,
                LibLinearTrainer.train(spec, rows, 9),
                new LibLinearClassificationTrainer(new LinearClassificationType(LinearType.L2R_LR), 1, 1000, 0.01, 9));
    }

    @Test
    void theFastExponentialEqualsStrictMath() {
        assertThat(new SplittableRandom(1).doubles(1_000_000, -110, 0))
                .filteredOn(x -> MultinomialDescent.exp(x.floatValue()) != (float) StrictMath.exp(x.floatValue()))
                .isEmpty();
    }

    private static Trainer<Label> logistic() {
        return new LinearSGDTrainer(new LogMulticlass(), new AdaGrad(0.7, 0.1), 4, -1, 1, 9);
    }

    private static void same(FeatureMatrix rows, TrainerSpec spec, Trainer<Label> tribuos) {
        same(rows, LinearTrainer.train(spec, rows, 9), tribuos);
    }

    private static void same(FeatureMatrix rows, LinearFit ours, Trainer<Label> tribuos) {
        MutableDataset<Label> data = dataset(rows);
        Model<Label> theirs = tribuos.train(data);
        for (int r = 0; r < rows.size(); r++) {
            double[] probabilities = ours.probabilities(rows, r);
            theirs.predict(data.getExample(r))
                    .getOutputScores()
                    .forEach((name, label) -> assertThat(
                                    probabilities[rows.labels().indexOf(name)])
                            .isEqualTo(label.getScore(), within(rows.labels().size() == 2 ? 1e-9 : 1e-5)));
        }
    }

    private static FeatureMatrix rows(int labels) {
        List<Example> examples = FitterTest.rows(150, labels);
        return MatrixExtractor.extract(
                examples,
                examples.stream().map(Example::label).distinct().sorted().toList(),
                Recipe.texts().with(Weighting.SUBLINEAR_L2).compile());
    }

    private static MutableDataset<Label> dataset(FeatureMatrix rows) {
        LabelFactory factory = new LabelFactory();
        MutableDataset<Label> data = new MutableDataset<>(new SimpleDataSourceProvenance("rows", factory), factory);
        for (int r = 0; r < rows.size(); r++) {
            ArrayExample<Label> example =
                    new ArrayExample<>(new Label(rows.labels().get(rows.label()[r])));
            for (int i = rows.start()[r]; i < rows.start()[r + 1]; i++) {
                example.add(new Feature(HexFormat.of().toHexDigits(rows.keys()[rows.column()[i]]), rows.value()[i]));
            }
            example.setWeight(rows.weight() == null ? 1 : rows.weight()[r]);
            data.add(example);
        }
        return data;
    }
}

package org.parasift.train.fit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.features.FeatureRecipe;
import org.parasift.train.tribuo.CorpusDataSource;
import org.tribuo.Dataset;
import org.tribuo.MutableDataset;
import org.tribuo.Trainer;
import org.tribuo.classification.Label;
import org.tribuo.classification.dtree.CARTClassificationTrainer;
import org.tribuo.classification.ensemble.AdaBoostTrainer;
import org.tribuo.classification.ensemble.FullyWeightedVotingCombiner;
import org.tribuo.classification.liblinear.LibLinearClassificationTrainer;
import org.tribuo.classification.sgd.linear.LogisticRegressionTrainer;
import org.tribuo.ensemble.BaggingTrainer;

class ReusedTrainerTest {
    private static final Dataset<Label> DATA = new MutableDataset<>(CorpusDataSource.of(
            List.of("a late goal", "the late match", "the goal", "a late payment", "the bank", "the late goal"),
            List.of("sport", "sport", "sport", "money", "money", "money"),
            FeatureRecipe.parse("words orders=1,2 tf=sublinear norm=l2")));

    static Stream<Trainer<Label>> ensembles() {
        return Stream.of(
                bagged(new LogisticRegressionTrainer()),
                bagged(new CARTClassificationTrainer(3, 0.5f, 1)),
                bagged(new SolverTrainer()),
                bagged(new LibLinearClassificationTrainer()),
                bagged(bagged(new LogisticRegressionTrainer())),
                bagged(new AdaBoostTrainer(new LogisticRegressionTrainer(), 3)));
    }

    private static Trainer<Label> bagged(Trainer<Label> member) {
        return new BaggingTrainer<>(member, new FullyWeightedVotingCombiner(), 3, 1);
    }

    @ParameterizedTest
    @MethodSource("ensembles")
    void anEnsembleGivesTheSameModelEachTime(Trainer<Label> ensemble) {
        assertThat(scores(ensemble)).isEqualTo(scores(ensemble));
    }

    private static List<Double> scores(Trainer<Label> trainer) {
        return TrainerConfig.of(trainer).train(DATA).predict(DATA).stream()
                .map(prediction -> prediction.getOutput().getScore())
                .toList();
    }
}

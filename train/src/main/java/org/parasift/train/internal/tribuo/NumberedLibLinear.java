package org.parasift.train.internal.tribuo;

import com.oracle.labs.mlrg.olcut.util.Pair;
import de.bwaldvogel.liblinear.FeatureNode;
import de.bwaldvogel.liblinear.Model;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.tribuo.Dataset;
import org.tribuo.ImmutableDataset;
import org.tribuo.ImmutableFeatureMap;
import org.tribuo.ImmutableOutputInfo;
import org.tribuo.MutableOutputInfo;
import org.tribuo.classification.Label;
import org.tribuo.classification.LabelFactory;
import org.tribuo.classification.liblinear.LibLinearClassificationTrainer;
import org.tribuo.classification.liblinear.LinearClassificationType;
import org.tribuo.classification.liblinear.LinearClassificationType.LinearType;
import org.tribuo.common.liblinear.LibLinearModel;
import org.tribuo.provenance.ModelProvenance;
import org.tribuo.provenance.SimpleDataSourceProvenance;
import org.tribuo.provenance.TrainerProvenance;

/**
 * Tribuo's LibLinear trainer for a binary logistic regression whose features are already numbered.
 *
 * <p>Tribuo looks up each value by the name of its feature, and returns weights only by printing and parsing the model. This
 * subclass skips both, which took more time than solving. Each instance trains once.
 */
public final class NumberedLibLinear extends LibLinearClassificationTrainer {
    private static final int MAX_ITERATIONS = 100;

    private static final LabelFactory LABELS = new LabelFactory();
    private static final Label POSITIVE = new Label("positive");
    private static final Label NEGATIVE = new Label("negative");

    private final List<Row> rows;
    private @Nullable Model solved;

    /** An example. Its columns count from 1 and ascend, and the last is the bias. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Row(boolean isPositive, FeatureNode[] nodes) {}

    /** The log-odds of the positive class by column, followed by the bias, and Tribuo's provenance as manifest entries. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Solution(double[] weights, SortedMap<String, String> provenance) {}

    private NumberedLibLinear(List<Row> rows, double cost, double tolerance) {
        super(new LinearClassificationType(LinearType.L2R_LR), cost, MAX_ITERATIONS, tolerance);
        this.rows = rows;
    }

    /** Fits rows of both classes. {@code columns} does not count the bias. */
    public static Solution solve(List<Row> rows, int columns, double cost, double tolerance) {
        NumberedLibLinear trainer = new NumberedLibLinear(rows, cost, tolerance);
        LibLinearModel<Label> model = trainer.train(new Outline(rows, columns));
        Model solved = Objects.requireNonNull(trainer.solved);
        // LibLinear has one weight vector, which favours the label that it lists first.
        int sign = solved.getLabels()[0] == model.getOutputIDInfo().getID(POSITIVE) ? 1 : -1;
        double[] weights = solved.getFeatureWeights();
        for (int column = 0; column < weights.length; column++) {
            weights[column] *= sign;
        }
        return new Solution(weights, Provenances.of(model));
    }

    @Override
    protected Pair<FeatureNode[][], double[][]> extractData(
            Dataset<Label> outline, ImmutableOutputInfo<Label> outputs, ImmutableFeatureMap features) {
        double[] labels =
                rows.stream().mapToDouble(row -> outputs.getID(label(row))).toArray();
        return new Pair<>(rows.stream().map(Row::nodes).toArray(FeatureNode[][]::new), new double[][] {labels});
    }

    private static Label label(Row row) {
        return row.isPositive ? POSITIVE : NEGATIVE;
    }

    @Override
    protected LibLinearModel<Label> createModel(
            ModelProvenance provenance,
            ImmutableFeatureMap features,
            ImmutableOutputInfo<Label> outputs,
            List<Model> models) {
        solved = models.get(0);
        return super.createModel(provenance, features, outputs, models);
    }

    /** Names the superclass, which gives the same weights and which a user can configure. */
    @Override
    public TrainerProvenance getProvenance() {
        return new LibLinearClassificationTrainer(
                        new LinearClassificationType(LinearType.L2R_LR), cost, maxIterations, terminationCriterion)
                .getProvenance();
    }

    /** A data set that has only the labels and the dimensions, which is all that the trainer reads from it. */
    private static final class Outline extends ImmutableDataset<Label> {
        private static final long serialVersionUID = 1L;

        private final int examples;

        Outline(List<Row> rows, int columns) {
            super(
                    new SimpleDataSourceProvenance("labelled articles", LABELS),
                    LABELS,
                    new UnnamedFeatures(columns),
                    outputs(rows));
            this.examples = rows.size();
        }

        private static ImmutableOutputInfo<Label> outputs(List<Row> rows) {
            MutableOutputInfo<Label> counts = LABELS.generateInfo();
            rows.forEach(row -> counts.observe(label(row)));
            return counts.generateImmutableOutputInfo();
        }

        @Override
        public int size() {
            return examples;
        }
    }

    private static final class UnnamedFeatures extends ImmutableFeatureMap {
        private static final long serialVersionUID = 1L;

        UnnamedFeatures(int columns) {
            this.size = columns;
        }
    }
}

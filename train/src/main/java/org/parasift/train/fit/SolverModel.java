package org.parasift.train.fit;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.oracle.labs.mlrg.olcut.util.Pair;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.train.internal.solver.LinearFit;
import org.parasift.train.internal.tribuo.MatrixDataset;
import org.tribuo.Example;
import org.tribuo.Excuse;
import org.tribuo.Feature;
import org.tribuo.ImmutableFeatureMap;
import org.tribuo.ImmutableOutputInfo;
import org.tribuo.Model;
import org.tribuo.Prediction;
import org.tribuo.VariableInfo;
import org.tribuo.classification.Label;
import org.tribuo.classification.sgd.protos.ClassificationLinearSGDProto;
import org.tribuo.impl.ModelDataCarrier;
import org.tribuo.math.LinearParameters;
import org.tribuo.math.Parameters;
import org.tribuo.math.la.DenseMatrix;
import org.tribuo.math.util.ExpNormalizer;
import org.tribuo.math.util.SigmoidNormalizer;
import org.tribuo.math.util.VectorNormalizer;
import org.tribuo.protos.core.ModelProto;
import org.tribuo.provenance.ModelProvenance;

/**
 * The linear Tribuo model that {@code SolverTrainer} returns. Save it with {@link #serializeToFile}; Java serialization is
 * not supported. Thread-safe.
 */
@SuppressWarnings("serial") // Java serialization fails with NotSerializableException, as documented
public final class SolverModel extends Model<Label> {
    private static final int VERSION = 0;

    private final LinearFit fit;
    private final List<String> labels;

    /** Replaces the superclass's feature map, which would take longer to build than the model takes to train. */
    private final Supplier<ImmutableFeatureMap> features;

    SolverModel(
            String name,
            ModelProvenance provenance,
            Supplier<ImmutableFeatureMap> features,
            ImmutableOutputInfo<Label> outputs,
            LinearFit fit) {
        super(name, provenance, new ImmutableFeatureMap(List.<VariableInfo>of()), outputs, true);
        this.fit = fit;
        this.labels = MatrixDataset.labelsOf(outputs.getDomain());
        this.features = features;
    }

    /** {@return the labels, sorted; the index of a label selects its weights} */
    public List<String> labels() {
        return labels;
    }

    /**
     * Returns the weight of a feature. The score of a label is its {@link #bias} plus the weighted sum of the features.
     *
     * @param feature an ID of the {@linkplain #getFeatureIDMap feature map}
     * @param label an index into {@link #labels}
     * @return the weight
     */
    public double weight(int feature, int label) {
        return fit.weight(Objects.checkIndex(feature, fit.columns()), Objects.checkIndex(label, fit.labels()));
    }

    /**
     * Returns the score of a label for an example without features.
     *
     * @param label an index into {@link #labels}
     * @return the bias
     */
    public double bias(int label) {
        return fit.weight(fit.columns(), Objects.checkIndex(label, fit.labels()));
    }

    /** {@return whether scores become probabilities by softmax, rather than by normalized logistic functions} */
    public boolean isMultinomial() {
        return fit.link() == Link.SOFTMAX;
    }

    @Override
    public ImmutableFeatureMap getFeatureIDMap() {
        return features.get();
    }

    @Override
    public Prediction<Label> predict(Example<Label> example) {
        ImmutableFeatureMap ids = features.get();
        double[] scores = fit.biases();
        int used = 0;
        for (Feature feature : example) {
            int id = ids.getID(feature.getName());
            if (id >= 0) {
                used++;
                for (int l = 0; l < scores.length; l++) {
                    scores[l] += feature.getValue() * fit.weight(id, l);
                }
            }
        }
        fit.link().apply(scores);
        Map<String, Label> all = new LinkedHashMap<>();
        int best = 0;
        for (int l = 0; l < scores.length; l++) {
            all.put(labels.get(l), new Label(labels.get(l), scores[l]));
            best = scores[l] > scores[best] ? l : best;
        }
        return new Prediction<>(new Label(labels.get(best), scores[best]), all, used, example, true);
    }

    @Override
    public Map<String, List<Pair<String, Double>>> getTopFeatures(int n) {
        List<Feature> all = new ArrayList<>();
        features.get().forEach(info -> all.add(new Feature(info.getName(), 1)));
        return contributions(all, n < 0 ? Long.MAX_VALUE : n);
    }

    @Override
    public Optional<Excuse<Label>> getExcuse(Example<Label> example) {
        return Optional.of(new Excuse<>(example, predict(example), contributions(example, Long.MAX_VALUE)));
    }

    /** Returns, for each label, the largest terms of its score by magnitude. */
    private Map<String, List<Pair<String, Double>>> contributions(Iterable<Feature> present, long limit) {
        ImmutableFeatureMap ids = features.get();
        Map<String, List<Pair<String, Double>>> byLabel = new LinkedHashMap<>();
        for (int l = 0; l < labels.size(); l++) {
            List<Pair<String, Double>> terms = new ArrayList<>(List.of(new Pair<>(BIAS_FEATURE, fit.biases()[l])));
            for (Feature feature : present) {
                int id = ids.getID(feature.getName());
                if (id >= 0) {
                    terms.add(new Pair<>(feature.getName(), feature.getValue() * fit.weight(id, l)));
                }
            }
            terms.sort(Comparator.comparingDouble((Pair<String, Double> term) -> -Math.abs(term.getB()))
                    .thenComparing(Pair::getA));
            byLabel.put(labels.get(l), terms.stream().limit(limit).toList());
        }
        return byLabel;
    }

    @Override
    protected SolverModel copy(String newName, ModelProvenance newProvenance) {
        return new SolverModel(newName, newProvenance, features, outputIDInfo, fit);
    }

    /** Reuses the message of Tribuo's linear model, with rows in label order and the normalizer standing for the link. */
    @Override
    public ModelProto serialize() {
        ImmutableFeatureMap ids = features.get();
        DenseMatrix weights = new DenseMatrix(labels.size(), ids.size() + 1);
        for (int l = 0; l < labels.size(); l++) {
            for (int id = 0; id <= ids.size(); id++) {
                weights.set(l, id, fit.weight(id, l));
            }
        }
        VectorNormalizer link = isMultinomial() ? new ExpNormalizer() : new SigmoidNormalizer();
        ModelDataCarrier<Label> metadata =
                new ModelDataCarrier<>(name, provenance, ids, outputIDInfo, true, provenance.getTribuoVersion());
        return ModelProto.newBuilder()
                .setVersion(VERSION)
                .setClassName(SolverModel.class.getName())
                .setSerializedData(Any.pack(ClassificationLinearSGDProto.newBuilder()
                        .setMetadata(metadata.serialize())
                        .setParams(new LinearParameters(weights).serialize())
                        .setNormalizer(link.serialize())
                        .build()))
                .build();
    }

    /**
     * Restores a serialized model. Tribuo calls this method from {@link Model#deserialize}.
     *
     * @param version the version of the serialized form
     * @param className the name of this class
     * @param message the serialized model
     * @return the model
     * @throws InvalidProtocolBufferException if the message is malformed
     */
    public static SolverModel deserializeFromProto(int version, String className, Any message)
            throws InvalidProtocolBufferException {
        if (version != VERSION) {
            throw new IllegalArgumentException(className + " version " + version + " (expected " + VERSION + ")");
        }
        ClassificationLinearSGDProto proto = message.unpack(ClassificationLinearSGDProto.class);
        @SuppressWarnings("unchecked") // written by serialize()
        ModelDataCarrier<Label> metadata = (ModelDataCarrier<Label>) ModelDataCarrier.deserialize(proto.getMetadata());
        DenseMatrix weights = ((LinearParameters) Parameters.deserialize(proto.getParams())).getWeightMatrix();
        boolean softmax = VectorNormalizer.deserialize(proto.getNormalizer()) instanceof ExpNormalizer;
        LinearFit fit = new LinearFit(
                softmax ? Link.SOFTMAX : Link.ONE_VS_REST,
                metadata.outputDomain().size(),
                metadata.featureDomain().size(),
                (column, label) -> weights.get(label, column));
        return new SolverModel(
                metadata.name(), metadata.provenance(), metadata::featureDomain, metadata.outputDomain(), fit);
    }
}

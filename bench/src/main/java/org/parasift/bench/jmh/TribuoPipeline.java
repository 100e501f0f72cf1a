package org.parasift.bench.jmh;

import java.io.IOException;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.parasift.bench.text.LabelledText;
import org.parasift.train.fit.TrainerSpec;
import org.tribuo.Example;
import org.tribuo.Model;
import org.tribuo.MutableDataset;
import org.tribuo.Trainer;
import org.tribuo.classification.Label;
import org.tribuo.classification.LabelFactory;
import org.tribuo.classification.liblinear.LibLinearClassificationTrainer;
import org.tribuo.classification.liblinear.LinearClassificationType;
import org.tribuo.classification.liblinear.LinearClassificationType.LinearType;
import org.tribuo.classification.sgd.linear.LinearSGDModel;
import org.tribuo.classification.sgd.linear.LinearSGDTrainer;
import org.tribuo.classification.sgd.objectives.LogMulticlass;
import org.tribuo.data.text.impl.BasicPipeline;
import org.tribuo.data.text.impl.TextFeatureExtractorImpl;
import org.tribuo.math.optimisers.AdaGrad;
import org.tribuo.provenance.SimpleDataSourceProvenance;
import org.tribuo.util.tokens.Tokenizer;

/**
 * Tribuo's standard text pipeline: {@code BasicPipeline} with binary unigrams and bigrams, {@code MutableDataset} and a
 * trainer, by default logistic regression with AdaGrad.
 */
public final class TribuoPipeline {
    static final long SEED = 1;

    /** A strong reference, because a logger loses its level when it is garbage-collected. */
    private static final List<Logger> SILENCED =
            List.of(Logger.getLogger("org.tribuo"), Logger.getLogger("com.oracle.labs.mlrg.olcut"));

    private final TextFeatureExtractorImpl<Label> extractor;

    /** Creates a pipeline with a tokenizer. It is not thread-safe. */
    public TribuoPipeline(Tokenizer tokenizer) {
        this(tokenizer, 2);
    }

    /** Creates a pipeline with n-grams up to the given length. */
    public TribuoPipeline(Tokenizer tokenizer, int words) {
        SILENCED.forEach(logger -> logger.setLevel(Level.SEVERE));
        extractor = new TextFeatureExtractorImpl<>(new BasicPipeline(tokenizer, words));
    }

    public Example<Label> extract(String text) {
        return extractor.extract(LabelFactory.UNKNOWN_LABEL, text);
    }

    /** Extracts features and fits a logistic regression. */
    public LinearSGDModel train(List<LabelledText> texts) {
        return (LinearSGDModel) train(texts, trainer(new TrainerSpec.Logistic(5, 1.0, 0.1)));
    }

    /** Returns Tribuo's trainer for these settings. SVMs use the dual solver, which is Tribuo's default. */
    static Trainer<Label> trainer(TrainerSpec spec) {
        return switch (spec) {
            case TrainerSpec.Logistic(int epochs, double rate, double epsilon) ->
                new LinearSGDTrainer(new LogMulticlass(), new AdaGrad(rate, epsilon), epochs, -1, 1, SEED);
            case TrainerSpec.LibLinear(var loss, double cost, double eps, boolean _) -> {
                boolean svm = loss == TrainerSpec.LibLinear.Loss.SVM;
                var type = new LinearClassificationType(svm ? LinearType.L2R_L2LOSS_SVC_DUAL : LinearType.L2R_LR);
                yield new LibLinearClassificationTrainer(type, cost, 1000, eps, SEED);
            }
            case TrainerSpec.NaiveBayes _, TrainerSpec.Tribuo _ ->
                throw new IllegalArgumentException(spec + " (expected logistic or liblinear)");
        };
    }

    /** Extracts features and fits a model with the given trainer. */
    public Model<Label> train(List<LabelledText> texts, Trainer<Label> trainer) {
        var source = new SimpleDataSourceProvenance(
                "bench", OffsetDateTime.of(2026, 1, 1, 0, 0, 0, 0, ZoneOffset.UTC), new LabelFactory());
        MutableDataset<Label> data = new MutableDataset<>(source, new LabelFactory());
        for (LabelledText text : texts) {
            data.add(extractor.extract(new Label(text.label()), text.text()));
        }
        return trainer.train(data);
    }

    /** Loads a model written by {@code serializeToFile}. Use this only for trusted files. */
    public static Model<Label> load(Path file) throws IOException {
        return Model.deserializeFromFile(file).castModel(Label.class);
    }
}

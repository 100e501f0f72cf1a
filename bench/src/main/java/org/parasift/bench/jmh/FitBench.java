package org.parasift.bench.jmh;

import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.parasift.bench.text.LabelledText;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.TrainerSpec;
import org.parasift.train.internal.fit.LinearTrainer;
import org.parasift.train.internal.fit.MatrixExtractor;
import org.parasift.train.internal.solver.FeatureMatrix;
import org.tribuo.util.tokens.Tokenizer;
import org.tribuo.util.tokens.universal.UniversalTokenizer;

/**
 * How fast is a model trained, given the same algorithm and settings in Parasift's pipeline and in Tribuo's? Both keep
 * all features. For SVMs, Parasift's time includes the five folds that calibrate the probabilities. It solves LibLinear's
 * problems with its own coordinate descent and reaches the same solution.
 */
@State(Scope.Thread)
@Label(value = "How fast is training with the same algorithm?", items = "texts")
public class FitBench {
    /** The trainer, in the syntax of {@code parasift train --trainer}. */
    @Param({"logistic", "liblinear(loss=logistic)", "liblinear(loss=svm)"})
    public String trainer = "logistic";

    private final List<LabelledText> texts = LabelledText.generatedUpTo(2_000_000);
    private final List<Example> examples = texts.stream()
            .map(text -> Example.ofText("text", text.text(), text.label(), ""))
            .toList();
    private final List<String> labels =
            texts.stream().map(LabelledText::label).distinct().sorted().toList();
    private final long bytes = LabelledText.utf8Bytes(texts);

    /** Trains with Parasift and returns the feature count. */
    @Benchmark
    @Label(value = "Parasift", ours = true)
    public long parasift(Counters work) {
        work.add(bytes, texts.size());
        FeatureMatrix rows =
                MatrixExtractor.extract(examples, labels, Recipe.texts().compile());
        return LinearTrainer.train(TrainerSpec.parse(trainer), rows, TribuoPipeline.SEED)
                .columns();
    }

    /** Trains with Tribuo on Parasift's tokens, which gives the same features. */
    @Benchmark
    @Label("Tribuo, Parasift tokenizer")
    public long tribuo(Counters work) {
        return tribuo(new ParasiftTokenizer(), work);
    }

    /** Trains with Tribuo and its UniversalTokenizer, without lowercasing. */
    @Benchmark
    @Label("Tribuo, UniversalTokenizer")
    public long tribuoUniversal(Counters work) {
        return tribuo(new UniversalTokenizer(), work);
    }

    private long tribuo(Tokenizer tokenizer, Counters work) {
        work.add(bytes, texts.size());
        return new TribuoPipeline(tokenizer)
                .train(texts, TribuoPipeline.trainer(TrainerSpec.parse(trainer)))
                .getFeatureIDMap()
                .size();
    }
}

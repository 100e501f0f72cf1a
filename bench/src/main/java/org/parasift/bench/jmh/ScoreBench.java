package org.parasift.bench.jmh;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.parasift.bench.text.LabelledText;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.classifier.Session;
import org.tribuo.Prediction;
import org.tribuo.util.tokens.universal.UniversalTokenizer;

/**
 * How fast does a linear model classify texts of 1.3 kB, compared with Tribuo's prediction from the same weights? The
 * run fails unless both give every text the same label and a probability within {@value #APART}.
 */
@State(Scope.Thread)
@Label(
        value =
                "How fast does a text get its label, with the same weights (the same label for every text and a probability within 1e-5, or the run fails)?",
        items = "texts")
public class ScoreBench {
    static final double APART = 1e-5;

    final List<LabelledText> texts = LabelledText.generatedUpTo(4_000_000);
    final SameWeights weights = SameWeights.of(texts);
    private final ParagraphClassifier classifier = ParagraphClassifier.of(weights.ours());
    private final Session session = new Session(classifier.model());
    private final TribuoPipeline universal = new TribuoPipeline(new UniversalTokenizer());
    private final long bytes = LabelledText.utf8Bytes(texts);

    /**
     * Compares both on every text.
     *
     * @throws IllegalStateException if they differ
     */
    @Setup
    public void compare() {
        for (LabelledText text : texts) {
            session.open(text.text());
            int label = session.classify(0);
            org.tribuo.classification.Label theirs = weights.trained()
                    .predict(weights.tribuo().extract(text.text()))
                    .getOutput();
            double apart = Math.abs(session.probability(label) - theirs.getScore());
            if (!weights.ours().labels().get(label).equals(theirs.getLabel()) || !(apart <= APART)) {
                throw new IllegalStateException(weights.ours().labels().get(label) + " and " + theirs.getLabel() + ", "
                        + apart + " apart: " + text.text());
            }
        }
    }

    /** Classifies with a session, which reuses its buffers. */
    @Benchmark
    @Label(value = "Parasift Session", ours = true)
    public long parasiftSession(Counters work) {
        return sum(work, text -> {
            session.open(text);
            return session.probability(session.classify(0));
        });
    }

    /** Classifies into one {@code Verdict} per text. */
    @Benchmark
    @Label(value = "Parasift classifyText", ours = true)
    public long parasiftClassifyText(Counters work) {
        return sum(work, text -> classifier.classifyText(text).probability());
    }

    /** Predicts with Tribuo on Parasift's tokens, which gives the same features. */
    @Benchmark
    @Label("Tribuo predict, Parasift tokenizer")
    public long tribuo(Counters work) {
        return sum(work, text -> probability(weights.tribuo(), text));
    }

    /** Predicts with Tribuo's UniversalTokenizer and lowercasing, which finds most of the same features. */
    @Benchmark
    @Label("Tribuo predict, UniversalTokenizer")
    public long tribuoUniversal(Counters work) {
        return sum(work, text -> probability(universal, text.toLowerCase(Locale.ROOT)));
    }

    private double probability(TribuoPipeline pipeline, String text) {
        Prediction<org.tribuo.classification.Label> prediction =
                weights.trained().predict(pipeline.extract(text));
        return prediction.getOutput().getScore();
    }

    /** Returns the sum over all texts in millionths, for tests and to prevent dead-code elimination. */
    private long sum(Counters work, ToDoubleFunction<String> probability) {
        double sum = 0;
        for (LabelledText text : texts) {
            sum += probability.applyAsDouble(text.text());
        }
        work.add(bytes, texts.size());
        return Math.round(sum * 1e6);
    }
}

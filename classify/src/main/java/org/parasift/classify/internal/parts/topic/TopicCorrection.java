package org.parasift.classify.internal.parts.topic;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;

/**
 * Corrects a topic model by a user's labelled articles. A copy of one gets its label, however sure the model is. The log-odds
 * of any other article change by a bias and the weights of its {@link TopicTerms}. Immutable and thread-safe.
 */
public final class TopicCorrection {
    public static final TopicCorrection NONE = of(List.of());

    /** The cosine similarity from which an article is a copy. It allows for edits, and for reading a page by its markup or its text. */
    private static final double COPY = 0.7;

    /** The log-odds of a copy, which are beyond any threshold of four decimals other than 0 and 1. */
    private static final double CERTAIN = 10;

    private final List<Example> examples;

    /** The distinct keys of all examples, ascending. */
    private final long[] keys;

    private final double bias;
    private final float[] weights;

    /** By the index of a key, the examples that have it. */
    private final List<List<Posting>> postings;

    /** A labelled article. */
    public record Example(TopicEvidence evidence, boolean isRelevant) {
        public TopicTerms terms() {
            return evidence.terms();
        }
    }

    private record Posting(int example, float value) {}

    private TopicCorrection(
            List<Example> examples, long[] keys, double bias, float[] weights, List<List<Posting>> postings) {
        this.examples = examples;
        this.keys = keys;
        this.bias = bias;
        this.weights = weights;
        this.postings = postings;
    }

    /** Creates a correction whose bias and weights are 0. Of examples with the same terms, the first decides. */
    public static TopicCorrection of(List<Example> examples) {
        long[] keys = examples.stream()
                .map(Example::terms)
                .flatMapToLong(terms -> IntStream.range(0, terms.size()).mapToLong(terms::key))
                .sorted()
                .distinct()
                .toArray();
        List<List<Posting>> postings = new ArrayList<>();
        while (postings.size() < keys.length) {
            postings.add(new ArrayList<>(1));
        }
        for (int example = 0; example < examples.size(); example++) {
            TopicTerms terms = examples.get(example).terms();
            for (int i = 0; i < terms.size(); i++) {
                postings.get(Arrays.binarySearch(keys, terms.key(i))).add(new Posting(example, terms.value(i)));
            }
        }
        return new TopicCorrection(List.copyOf(examples), keys, 0, new float[keys.length], postings);
    }

    /** Returns a copy with a bias, and a weight for each of the {@link #features}. */
    public TopicCorrection withWeights(double otherBias, double[] other) {
        if (!(Math.abs(otherBias) <= CERTAIN)) {
            throw new IllegalArgumentException("topic bias " + otherBias + " (expected -10 to 10)");
        }
        float[] rounded = new float[keys.length];
        for (int i = 0; i < rounded.length; i++) {
            rounded[i] = (float) other[i];
            if (!Float.isFinite(rounded[i])) {
                throw new IllegalArgumentException("topic weight " + other[i] + " (expected a finite number)");
            }
        }
        return new TopicCorrection(examples, keys, otherBias, rounded, postings);
    }

    public List<Example> examples() {
        return examples;
    }

    public boolean isEmpty() {
        return examples.isEmpty();
    }

    /** Returns the number of distinct terms in the examples. */
    public int features() {
        return keys.length;
    }

    /** Returns the number of a term among the {@link #features}, or a negative number if no example has it. */
    public int feature(long key) {
        return Arrays.binarySearch(keys, key);
    }

    /** Returns the corrected log-odds of an article. */
    public double logit(TopicEvidence article) {
        TopicTerms terms = article.terms();
        Optional<Example> original = original(terms);
        if (original.isPresent()) {
            return original.get().isRelevant() ? CERTAIN : -CERTAIN;
        }
        double logit = article.logit() + bias;
        for (int i = 0; i < terms.size(); i++) {
            int feature = feature(terms.key(i));
            logit += feature < 0 ? 0 : (double) weights[feature] * terms.value(i);
        }
        return logit;
    }

    /** Returns the most similar example, if the article is a copy of it. */
    public Optional<Example> original(TopicTerms terms) {
        double[] similarities = new double[examples.size()];
        for (int i = 0; i < terms.size(); i++) {
            int feature = feature(terms.key(i));
            if (feature >= 0) {
                for (Posting posting : postings.get(feature)) {
                    similarities[posting.example] += (double) posting.value * terms.value(i);
                }
            }
        }
        int closest = 0;
        for (int example = 1; example < similarities.length; example++) {
            closest = similarities[example] > similarities[closest] ? example : closest;
        }
        return !isEmpty() && similarities[closest] >= COPY ? Optional.of(examples.get(closest)) : Optional.empty();
    }

    /** Writes the contents of the section {@code TOPX}. */
    public void write(ModelWriter to) throws IOException {
        to.writeAll(examples, example -> {
            to.writeBoolean(example.isRelevant());
            to.writeDouble(example.evidence().logit());
            example.terms().write(to);
        });
        to.writeDouble(bias);
        to.writeEach(weights.length, i -> to.writeFloat(weights[i]));
    }

    public static TopicCorrection read(ModelReader from) {
        int count = from.readCount(1 + Double.BYTES + Integer.BYTES, "labelled articles");
        if (count == 0) {
            throw new IllegalArgumentException("a topic correction without articles (expected at least one)");
        }
        List<Example> examples = new ArrayList<>();
        while (examples.size() < count) {
            boolean isRelevant = from.readChoice(2, "label of an article") == 1;
            double logit = from.readDouble("log-odds of an article");
            examples.add(new Example(new TopicEvidence(logit, TopicTerms.read(from)), isRelevant));
        }
        TopicCorrection unweighted = of(examples);
        double bias = from.readDouble("bias of the topic correction");
        float[] weights = from.readFloats(unweighted.features(), "weights of the topic correction");
        return unweighted.withWeights(
                bias,
                IntStream.range(0, weights.length).mapToDouble(i -> weights[i]).toArray());
    }
}

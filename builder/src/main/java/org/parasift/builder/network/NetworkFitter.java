package org.parasift.builder.network;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.parts.network.Dense;
import org.parasift.classify.internal.parts.network.ForwardPass;
import org.parasift.classify.internal.parts.network.Layers;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.parts.network.RowProducts;
import org.parasift.classify.internal.score.Output;
import org.parasift.features.internal.network.EncodedUnit;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.train.internal.settings.Settings;

/** Fits a network by stochastic gradient descent, on one thread. The same samples and settings give the same weights. */
final class NetworkFitter {
    /** The loss of a batch is divided by this, which is about its total weight. */
    private static final float BATCH_WEIGHT = 400;

    private static final int WARM_UP_UNITS = 35_000;

    /** The weights of the other losses, relative to that of the spam score. */
    private static final float ALONE_WEIGHT = 0.2f;

    private static final float KIND_WEIGHT = 0.1f;
    private static final float ERROR_PAGE_WEIGHT = 0.5f;

    private final Settings settings;
    private final SplittableRandom random;
    private final Layers layers;
    private final NoticeScore wording;
    private final ForwardPass forward;
    private final BackwardPass backward;
    private final NoisyInputs inputs;
    private final RowProducts products = new RowProducts();
    private final float stateDropout;
    private final float groundTruthWeight;
    private final float[] alone = new float[1];

    private NetworkFitter(
            Embeddings embeddings, Layers layers, NoticeScore wording, Settings settings, SplittableRandom random) {
        this.wording = wording;
        this.settings = settings;
        this.random = random;
        this.layers = layers;
        forward = new ForwardPass(layers);
        backward = new BackwardPass(layers, forward, EncodedUnit.BAGS * embeddings.size);
        inputs = new NoisyInputs(embeddings, settings, random);
        stateDropout = settings.floatNumber("network.dropout.state-probability");
        groundTruthWeight = settings.floatNumber("network.ground-truth.spam-score-weight");
    }

    /** Fits a network, and adds a {@link NoticeScore} to it. */
    static Network fit(List<Sample> samples, SubwordVectors vectors, Settings settings) {
        SplittableRandom random = new SplittableRandom(settings.seed());
        Embeddings embeddings =
                new Embeddings(settings.integer("network.table-size"), settings.integer("network.embedding-size"));
        Layers layers = Layers.of(
                Network.inputs(embeddings.size, vectors),
                settings.integer("network.state-size"),
                settings.integer("network.depth"));
        initialize(layers, random);
        NoticeScore wording = NoticeScore.fit(samples, settings);
        NetworkFitter fitter = new NetworkFitter(embeddings, layers, wording, settings, random);
        fitter.descend(fitter.schedule(samples), "network");
        new NetworkFitter(embeddings, layers, wording, settings, new SplittableRandom(settings.seed()))
                .correct(samples);
        wording.addTo(embeddings, layers);
        return new Network(vectors, embeddings.quantized(), layers, Network.Offsets.NONE);
    }

    /** Draws uniform weights. The gates start at many levels, so that contexts reach from one unit to dozens. */
    static void initialize(Layers layers, SplittableRandom random) {
        for (Dense layer : layers.all()) {
            double limit = Math.sqrt(3.0 / layer.inputs());
            for (float[] row : layer.weights()) {
                for (int i = 0; i < row.length; i++) {
                    row[i] = (float) random.nextDouble(-limit, limit);
                }
            }
        }
        for (Layers.Recurrent layer : layers.recurrent()) {
            for (int i = 0; i < layers.width(); i++) {
                layer.gates().bias()[i] = (float) random.nextDouble(-2.5, 1.5);
            }
        }
    }

    /** Lists the samples of all epochs. Each has the real samples, and a fraction of the others. */
    private List<Sample> schedule(List<Sample> withCorrections) {
        List<Sample> samples = withCorrections.stream()
                .filter(sample -> sample.source() != Sample.Source.CORRECTION)
                .toList();
        double fraction = settings.number("network.derived-fraction");
        List<Sample> all = new ArrayList<>();
        for (int epoch = 0; epoch < settings.integer("network.epochs"); epoch++) {
            List<Sample> own = new ArrayList<>();
            for (int i = 0; i < samples.size(); i++) {
                // The phase differs between samples, and each is drawn at even intervals.
                double phase = i * 0.6180339887498949;
                if (samples.get(i).source().isReal()
                        || Math.floor(phase + fraction * (epoch + 1)) > Math.floor(phase + fraction * epoch)) {
                    own.add(samples.get(i));
                }
            }
            Collections.shuffle(own, new Random(random.nextLong()));
            all.addAll(own);
        }
        return all;
    }

    /**
     * Trains on the corrections at low rates, mixed with earlier samples. Adding them to the epochs would change unrelated
     * decisions as much as another seed does.
     */
    private void correct(List<Sample> samples) {
        List<Sample> earlier = schedule(samples);
        int replayed = (int) (settings.number("network.corrections.replay-fraction") * earlier.size());
        List<Sample> mixed = new ArrayList<>(earlier.subList(0, replayed));
        mixed.removeIf(sample -> sample.source() == Sample.Source.OVERRULED);
        samples.stream()
                .filter(sample -> sample.source() == Sample.Source.CORRECTION)
                .forEach(mixed::add);
        Collections.shuffle(mixed, new Random(random.nextLong()));
        descend(mixed, "network.corrections");
    }

    /** The learning rates rise briefly to those in a section of the settings, and then fall to zero. */
    private void descend(List<Sample> schedule, String section) {
        Adam adam = new Adam(layers, backward.gradients, settings.floatNumber("network.lambda"));
        float denseRate = settings.floatNumber(section + ".learning-rate");
        float embeddingRate = settings.floatNumber(section + ".embedding-rate");
        int batchSize = settings.integer("network.batch-size");
        double total =
                schedule.stream().mapToLong(sample -> sample.units().size()).sum();
        double warmUp = Math.min(WARM_UP_UNITS, total / 20);
        long done = 0;
        int inBatch = 0;
        for (Sample sample : schedule) {
            int units = sample.units().size();
            done += units;
            inBatch += units;
            float level = (float) Math.min(done / warmUp, 1.01 - done / total);
            inputs.fill(sample, forward);
            forward.run(units, this::dropOut);
            for (int unit = 0; unit < units; unit++) {
                setErrors(sample, unit);
            }
            backward.run(units, 1 / (1 - stateDropout));
            inputs.update(backward.inputErrors, units, level * embeddingRate);
            if (inBatch >= batchSize) {
                adam.step(level * denseRate);
                backward.refresh();
                inBatch = 0;
            }
        }
    }

    private void dropOut(float[] state) {
        float scale = 1 / (1 - stateDropout);
        int limit = Math.round(256 * stateDropout);
        long bits = 0;
        for (int i = 0; i < layers.width(); i++) {
            bits = i % Long.BYTES == 0 ? random.nextLong() : bits >>> Byte.SIZE;
            state[i] *= (bits & 0xFF) < limit ? 0 : scale;
        }
        state[layers.width() - 1] = 0; // reserved for the wording score
    }

    /** Sets the derivatives of the weighted cross-entropy. */
    private void setErrors(Sample sample, int index) {
        Sample.Unit unit = sample.units().get(index);
        float weight = unit.weight() / BATCH_WEIGHT;
        float spamWeight = sample.source() == Sample.Source.GROUND_TRUTH ? groundTruthWeight * weight : weight;
        Arrays.fill(backward.outputErrors[index], 0);
        // The network must outweigh the wording of a quoted or attached prompt, but find boilerplate without its help.
        float logOdds = forward.output(index, Output.SPAM) + (unit.spam() < 0.5 ? wording.of(unit.inputs()) : 0);
        backward.outputErrors[index][Output.SPAM.ordinal()] = spamWeight * error(logOdds, unit.spam());
        if (sample.source().isGroundTruth()) {
            setError(index, Output.OUTSIDE_MAIN_TEXT, unit.spam(), weight);
        }
        for (Output kind : unit.kind() == null ? List.<Output>of() : Output.KINDS) {
            float relative = kind == Output.ERROR_PAGE ? ERROR_PAGE_WEIGHT : KIND_WEIGHT;
            setError(index, kind, kind == unit.kind() ? 1 : 0, relative * weight);
        }
        layers.alone().apply(forward.states(0)[index], alone, products);
        backward.aloneErrors[index][0] = ALONE_WEIGHT * spamWeight * error(alone[0], unit.spam());
    }

    private void setError(int index, Output output, float target, float weight) {
        backward.outputErrors[index][output.ordinal()] = weight * error(forward.output(index, output), target);
    }

    private static float error(float logOdds, float target) {
        return (float) Logistic.of(Math.clamp(logOdds, -20, 20)) - target;
    }
}

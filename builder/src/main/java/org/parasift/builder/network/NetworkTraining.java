package org.parasift.builder.network;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.builder.network.NetworkThresholds.Scored;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NetworkEngine;
import org.parasift.classify.internal.model.NewsParts;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.parts.template.TemplateThresholds;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.token.Tokenizer;
import org.parasift.train.internal.settings.Settings;

/**
 * Trains a model with a network. One network learns from all sites. A second one, which lacks some of them, shows how its
 * scores behave on unseen sites, and so supplies the calibration and the thresholds. Deterministic.
 *
 * <p>A generated text belongs to the site of its story, but may borrow boilerplate from any site. Scores on held-out sites
 * therefore overstate how much boilerplate is found.
 */
public final class NetworkTraining {
    /** The features that fine-tuning may use. None needs a learned table, and the tokens are those of the network. */
    private static final Recipe FINE_TUNING = Recipe.parse("""
            recipe 1
            tokens
            words orders=1,2 edges=yes
            shape
            position blocks=no
            runs
            repetition
            cues
            weighting tf=count idf=no norm=l2
            """);

    private NetworkTraining() {}

    /**
     * Trains the model. Its manifest has the scores of the second network.
     *
     * @param parts supplies the language identifier and the line repair
     */
    public static Model fit(NetworkData data, NewsParts parts, Settings settings, Consumer<String> progress) {
        SubwordVectors vectors = vectors(data, settings);
        List<Sample> samples = samples(data, parts, vectors, settings, progress);
        List<Network> networks = Stream.of(samples, inFold(samples, 0, false, settings))
                .parallel()
                .map(own -> NetworkFitter.fit(own, vectors, settings))
                .toList();
        List<Scored> heldOut = NetworkThresholds.score(networks.get(1), inFold(samples, 0, true, settings));
        NetworkThresholds thresholds = NetworkThresholds.select(heldOut, settings);
        Map<String, String> manifest = new TreeMap<>(thresholds.scores(heldOut));
        manifest.put("recipe", FINE_TUNING.toString());
        manifest.put("trainer", "network");
        return model(networks.getFirst(), thresholds, parts).withManifest(manifest);
    }

    /** Trains one model without each {@linkplain #foldOf fold}. They share the calibration and the thresholds. */
    public static List<Model> fitFolds(
            NetworkData data, NewsParts parts, Settings settings, Consumer<String> progress) {
        SubwordVectors vectors = vectors(data, settings);
        List<Sample> samples = samples(data, parts, vectors, settings, progress);
        List<Network> networks = IntStream.range(0, settings.integer("network.folds"))
                .parallel()
                .mapToObj(fold -> NetworkFitter.fit(inFold(samples, fold, false, settings), vectors, settings))
                .toList();
        NetworkThresholds thresholds = NetworkThresholds.select(
                NetworkThresholds.score(networks.getFirst(), inFold(samples, 0, true, settings)), settings);
        return networks.stream()
                .map(network -> model(network, thresholds, parts))
                .toList();
    }

    /** Returns the fold that holds out a site. */
    public static int foldOf(String site, Settings settings) {
        return Math.floorMod(Tokenizer.hash(site), settings.integer("network.folds"));
    }

    /** Returns the samples that a fold holds out, or the others. Generated texts without a site always train. */
    static List<Sample> inFold(List<Sample> samples, int fold, boolean heldOut, Settings settings) {
        return samples.stream()
                .filter(sample -> (!sample.site().isEmpty() && foldOf(sample.site(), settings) == fold) == heldOut)
                .toList();
    }

    static SubwordVectors vectors(NetworkData data, Settings settings) {
        List<String> paragraphs = data.drawn().stream()
                .flatMap(text -> text.story().stream().limit(6))
                .map(SyntheticParagraph::text)
                .toList();
        return VectorProjection.of(VectorTable.builtIn(), paragraphs, settings.integer("network.vector-size"));
    }

    private static List<Sample> samples(
            NetworkData data, NewsParts parts, SubwordVectors vectors, Settings settings, Consumer<String> progress) {
        Supplier<NetworkRows> extractors = () -> new NetworkRows(parts, vectors);
        List<Sample> samples = NetworkSamples.of(data, extractors, settings);
        long units = samples.stream().mapToLong(sample -> sample.units().size()).sum();
        progress.accept("training on " + units + " units of " + samples.size() + " texts");
        return samples;
    }

    static Model model(Network network, NetworkThresholds thresholds, NewsParts parts) {
        return ModelImpl.of(NetworkEngine.of(thresholds.calibrated(network), FINE_TUNING, parts))
                .withPolicy(thresholds.policy())
                .withManifest(
                        Map.of(TemplateThresholds.KEY, thresholds.templates().toString()));
    }
}

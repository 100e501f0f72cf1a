package org.parasift.builder.bench.quality;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.parasift.builder.network.NetworkRows;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NetworkEngine;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.network.Dense;
import org.parasift.classify.internal.parts.network.Layers;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.parts.network.UnitRow;
import org.parasift.classify.internal.score.Output;
import org.parasift.features.internal.network.EncodedUnit;
import org.parasift.features.internal.network.Input;
import org.parasift.features.internal.network.RowSum;
import org.parasift.text.Article;

/**
 * Makes copies of a model whose network cannot see some of its inputs. Only weights change, so nothing is trained. The
 * copies have no pass for unrelated paragraphs, so compare them with {@link #unmasked}.
 */
final class MaskedNetworks {
    private final Model model;
    private final Network network;
    private final NetworkRows rows;
    private final double[] means;

    /** Takes a model with a network, and the articles over which each input is averaged. */
    MaskedNetworks(Model model, List<Article> articles) {
        this.model = model;
        this.network = NetworkModel.of(model).network();
        this.rows = new NetworkRows(NewsModel.of(model).parts(), network.vectors());
        this.means = means(
                network,
                articles.stream()
                        .flatMap(article -> rows.extract(article).stream())
                        .flatMap(List::stream)
                        .filter(UnitRow::isScored)
                        .toList());
    }

    private static double[] means(Network network, List<UnitRow> units) {
        RowSum embeddings = new RowSum(network.embeddings());
        float[] inputs = new float[network.layers().input().inputs()];
        double[] means = new double[inputs.length];
        for (UnitRow unit : units) {
            network.embed(unit.inputs(), embeddings, inputs);
            for (int i = 0; i < inputs.length; i++) {
                means[i] += (double) inputs[i] / units.size();
            }
        }
        return means;
    }

    /** Returns the indexes of the inputs in each group, by its name. Every input is in one group. */
    Map<String, List<Integer>> groups() {
        int size = network.embeddings().columns();
        Map<String, List<Integer>> groups = new LinkedHashMap<>();
        groups.put("words", range(EncodedUnit.WORDS * size, size));
        groups.put("first and last words", range(EncodedUnit.EDGES * size, size));
        groups.put("patterns of case and punctuation", range(EncodedUnit.SHAPES * size, size));
        int next = EncodedUnit.BAGS * size;
        for (Input input : Input.values()) {
            groups.computeIfAbsent(input.family(), family -> new ArrayList<>()).add(next++);
        }
        groups.put("pretrained vector", range(next, network.vectors().size()));
        return groups;
    }

    private static List<Integer> range(int start, int length) {
        return IntStream.range(start, start + length).boxed().toList();
    }

    /** Returns the copy that sees all inputs. */
    Model unmasked() {
        return with(network.layers());
    }

    /** Fixes some inputs at their means, by moving their mean contribution into the bias of the first layer. */
    Model without(List<Integer> inputs) {
        Layers layers = network.layers();
        float[][] weights = layers.input().weights().clone();
        float[] bias = layers.input().bias().clone();
        for (int input : inputs) {
            for (int i = 0; i < bias.length; i++) {
                bias[i] += (float) (means[input] * weights[input][i]);
            }
            weights[input] = new float[bias.length];
        }
        return with(new Layers(new Dense(weights, bias), layers.alone(), layers.recurrent(), layers.output()));
    }

    /** Removes the recurrent layers, and scores each unit with the output that was trained on its first state. */
    Model withoutRecurrentLayers() {
        Layers layers = network.layers();
        int spam = Output.SPAM.ordinal();
        Dense output = Dense.of(layers.width(), Output.COUNT);
        for (int i = 0; i < layers.width(); i++) {
            output.weights()[i][spam] = layers.alone().weights()[i][0];
        }
        output.bias()[spam] = layers.alone().bias()[0];
        return with(new Layers(layers.input(), layers.alone(), List.of(), output));
    }

    private Model with(Layers layers) {
        Network changed = new Network(network.vectors(), network.embeddings(), layers, network.offsets());
        return ModelImpl.of(NetworkEngine.of(
                        changed,
                        ModelImpl.of(model).engine().recipe(),
                        NewsModel.of(model).parts()))
                .withPolicy(model.policy());
    }
}

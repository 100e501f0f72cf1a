package org.parasift.classify.internal.parts.network;

import java.io.IOException;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.Scorer;
import org.parasift.features.internal.recipe.Extractor;

/**
 * Scores the units of a text with a network. The model's recipe serves only fine-tuning.
 */
public record NetworkScorer(Network network, NetworkSwitches switches) implements Scorer {
    @Override
    public int outputs() {
        return 1;
    }

    @Override
    public boolean acceptsCorrection(Link link) {
        return true;
    }

    @Override
    public Worker worker(Extractor extractor, PreparedText text) {
        return new NetworkWorker(network, text);
    }

    /** Reads the network's section. */
    public static NetworkScorer read(ModelContainer file) {
        return file.required("NETW", from -> {
            NetworkSwitches switches = NetworkSwitches.read(from);
            return new NetworkScorer(NetworkSection.read(from), switches);
        });
    }

    /** Writes the network's section. */
    public void write(ModelWriter out) throws IOException {
        out.section("NETW", to -> {
            switches.write(to);
            NetworkSection.write(network, to);
        });
    }
}

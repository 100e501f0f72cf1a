package org.parasift.train;

import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NetworkEngine;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.network.Layers;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.score.Output;
import org.parasift.features.internal.network.EncodedUnit;
import org.parasift.features.internal.network.Input;
import org.parasift.features.internal.recipe.Recipe;

/** Creates a network whose scores do not depend on how the built-in model was trained. */
public final class HandSetNetwork {
    /** The input for a length of about 12 characters. */
    private static final float SHORT = (float) (Math.log(12) / 3 - 1.3);

    private static final float STEEP = 50;

    private HandSetNetwork() {}

    /** Returns a model without a topic filter, whose log-odds of spam are 3 for very short lines and -3 for all others. */
    public static Model droppingShortLines(Recipe recipe) {
        Model builtIn = ParagraphClassifier.builtIn().model();
        Network real = NetworkModel.of(builtIn).network();
        Layers layers = Layers.of(real.layers().input().inputs(), 2, 0);
        int length = EncodedUnit.BAGS * real.embeddings().columns() + Input.SHAPE_LENGTH.ordinal();
        // The difference of two ramps is a step: 1 for short lines, and 0 for others.
        for (int ramp = 0; ramp < 2; ramp++) {
            layers.input().weights()[length][ramp] = -STEEP;
            layers.input().bias()[ramp] = STEEP * SHORT - ramp;
            layers.output().weights()[ramp][Output.SPAM.ordinal()] = ramp == 0 ? 6 : -6;
        }
        layers.output().bias()[Output.SPAM.ordinal()] = -3;
        Network network = new Network(real.vectors(), real.embeddings(), layers, Network.Offsets.NONE);
        return ModelImpl.of(
                        NetworkEngine.of(network, recipe, NewsModel.of(builtIn).parts()))
                .anySubject();
    }
}

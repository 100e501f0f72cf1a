package org.parasift.train.internal.fit;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.classify.Model;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.io.internal.stream.Resources;
import org.parasift.train.corpus.Example;
import org.parasift.train.fit.TrainerSpec;
import org.tribuo.Tribuo;

/**
 * Trains a model on labelled rows and checks that the exported model reproduces the trained probabilities. The same
 * rows, recipe, trainer and seed give the same model, bit for bit.
 */
public final class Fitter {
    /**
     * Texts whose probabilities are checked each time a model is loaded. They are
     * synthetic, so that the check stores no training data in the model file.
     */
    public static final List<String> GOLDEN = List.of(
            "The foreign minister said on Tuesday that talks with the neighbouring country would go on.",
            "Sign up for our newsletter and follow us",
            "In the third quarter the team scored 21 points; shares of the company rose 4.5% after the launch.");

    private Fitter() {}

    /**
     * Trains a model on rows that are grouped by article and have two or more labels.
     *
     * @throws ParityException if the exported model does not reproduce the trained model's probabilities
     */
    public static Model fit(List<Example> examples, Recipe recipe, TrainerSpec trainer, long seed) {
        return new ExtractedRows(examples, recipe).fit(trainer, seed);
    }

    /** {@return the versions of Parasift and Tribuo as manifest entries} */
    public static SortedMap<String, String> versions() {
        String properties = Resources.text(Fitter.class, "/org/parasift/train/version.properties");
        String version = properties.substring("version=".length()).strip();
        return new TreeMap<>(Map.of("version.parasift", version, "version.tribuo", Tribuo.VERSION));
    }
}

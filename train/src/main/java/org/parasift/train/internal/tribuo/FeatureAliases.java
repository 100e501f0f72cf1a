package org.parasift.train.internal.tribuo;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import java.util.stream.StreamSupport;
import org.parasift.train.internal.text.Hashes;
import org.tribuo.Example;
import org.tribuo.Feature;
import org.tribuo.classification.Label;
import org.tribuo.impl.ArrayExample;

/**
 * Gives each feature an alias, which is a hash of its name. A Tribuo model stores the name of every feature, so it is trained
 * on the aliases of the rare ones. An example to classify has both names, of which a model ignores the one that it does not know.
 */
public final class FeatureAliases {
    private FeatureAliases() {}

    /** Returns the hashes of an example's names. */
    public static LongStream keys(Example<Label> example) {
        return StreamSupport.stream(example.spliterator(), false).mapToLong(FeatureAliases::key);
    }

    /** Returns a copy for training, in which only the features with a nameable {@linkplain #keys key} keep their names. */
    public static Example<Label> forTraining(Example<Label> example, LongPredicate nameable) {
        List<Feature> features = new ArrayList<>();
        for (Feature feature : example) {
            features.add(nameable.test(key(feature)) ? feature.clone() : alias(feature));
        }
        return new ArrayExample<>(example.getOutput(), features);
    }

    /** Returns a copy for prediction, which has each feature under both names. */
    public static Example<Label> forPrediction(Example<Label> example) {
        List<Feature> features = new ArrayList<>();
        for (Feature feature : example) {
            features.add(feature.clone()); // the iterator reuses its object
            features.add(alias(feature));
        }
        return new ArrayExample<>(example.getOutput(), features);
    }

    private static Feature alias(Feature feature) {
        return new Feature("key:" + Long.toHexString(key(feature)), feature.getValue());
    }

    private static long key(Feature feature) {
        return Hashes.ofName(feature.getName());
    }
}

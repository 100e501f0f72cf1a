package org.parasift.builder.cache;

import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Function;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.classify.Model;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.internal.family.ShapeColumns;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.recipe.FeatureRecipe;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.token.Tailoring;
import org.parasift.train.internal.text.Hashes;

/** Stores the results of stages that are only parts of a model. Each is put into an otherwise empty model. */
public final class StageCodecs {
    /** A news model without trees, which can hold any part of a model. */
    public static final Model EMPTY = emptyModel();

    public static final Codec<Model> MODEL = through(List::of, models -> models.get(0));

    private StageCodecs() {}

    /** Returns a codec that stores a result as a list of models. */
    public static <T> Codec<T> through(Function<T, List<Model>> wrap, Function<List<Model>, T> unwrap) {
        return new Codec<>() {
            @Override
            public List<byte[]> encode(T result) throws IOException {
                return MODELS.encode(wrap.apply(result));
            }

            @Override
            public T decode(List<byte[]> files) throws IOException {
                return unwrap.apply(MODELS.decode(files));
            }
        };
    }

    /** Identifies a model in a cache key. */
    public static String hash(Model model) throws IOException {
        return Hashes.sha256(MODEL.encode(model).get(0));
    }

    private static Model emptyModel() {
        ShapeColumns shape = new ShapeColumns();
        Weighting counts = new Weighting(Weighting.Tf.COUNT, false, false);
        FeatureRecipe recipe = new FeatureRecipe(EnumSet.noneOf(Tailoring.class), List.of(shape), counts);
        List<String> columns =
                shape.columns().stream().map(column -> column.name()).toList();
        Trees none = Trees.builder(columns, new double[2]).build();
        return ModelImpl.trees(recipe, NewsExamples.LABELS, Link.EITHER, none, Knowledge.NONE);
    }
}

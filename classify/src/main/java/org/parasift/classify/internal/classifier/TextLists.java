package org.parasift.classify.internal.classifier;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.parasift.features.internal.recipe.Recipe;

/** Applies a model to each text of a list. */
public final class TextLists {
    /** The number of chars from which a list is worth the buffers that other threads have to create. */
    private static final int LONG_LIST = 1 << 20;

    private TextLists() {}

    /**
     * Returns the results in the order of the texts. A sentence encoder takes milliseconds per text, so it runs on all cores,
     * as any model does for a long list. An encoder still gets one text at a time, because the padding in a batch would make a
     * vector depend on the other texts.
     *
     * @param recipe the features of the model
     * @param predict a thread-safe function
     */
    public static <T> List<T> map(List<String> texts, Recipe recipe, Function<String, T> predict) {
        int index = 0;
        long chars = 0;
        for (String text : texts) {
            if (text == null) {
                throw new NullPointerException("texts has null at index " + index);
            }
            index++;
            chars += text.length();
        }
        Stream<String> each =
                recipe.encoder().isPresent() || chars >= LONG_LIST ? texts.parallelStream() : texts.stream();
        return each.map(predict).toList();
    }
}

package org.parasift.io.internal.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The elements of a JSON array, built on first use. Most arrays, such as tags and embeddings, are never read. */
final class LazyElements extends AbstractList<JsonNode> {
    private final Supplier<JsonNode> array;
    private @Nullable List<JsonNode> elements;

    LazyElements(Supplier<JsonNode> array) {
        this.array = array;
    }

    @Override
    public JsonNode get(int index) {
        return elements().get(index);
    }

    @Override
    public int size() {
        return elements().size();
    }

    @Override
    public JsonNode set(int index, JsonNode element) {
        return elements().set(index, element);
    }

    @Override
    public void add(int index, JsonNode element) {
        elements().add(index, element);
    }

    @Override
    public JsonNode remove(int index) {
        return elements().remove(index);
    }

    /** Synchronized, because threads may share a tree that they only read. */
    private synchronized List<JsonNode> elements() {
        if (elements == null) {
            List<JsonNode> built = new ArrayList<>();
            array.get().forEach(built::add);
            elements = built;
        }
        return elements;
    }
}

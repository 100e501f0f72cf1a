package org.parasift.classify.internal.format;

import java.io.IOException;
import java.util.Optional;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.VectorTable;

/** Reads and writes the sections {@code VECS} and {@code RECP}, which hold a recipe and its custom vectors. */
public final class RecipeSections {
    private RecipeSections() {}

    public static void write(FeatureRecipe recipe, ModelWriter out) throws IOException {
        Optional<VectorTable> custom = recipe.vectorTable().filter(table -> !table.isBuiltIn());
        out.optional("VECS", custom, (table, to) -> to.writeBlock(table.toBytes()));
        out.section("RECP", to -> to.writeText(recipe.toString()));
    }

    public static FeatureRecipe read(ModelContainer file) {
        Optional<VectorTable> custom = file.optional("VECS", from -> VectorTable.parse(from.readBlock("vector table")));
        String text = file.required("RECP", from -> from.readText("recipe"));
        return FeatureRecipe.parse(text, custom.stream().toList());
    }
}

package org.parasift.classify.internal.format;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.parasift.features.internal.encoder.EncoderReference;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.vectors.VectorTable;

/** Reads and writes the sections {@code ENCD}, {@code VECS} and {@code RECP}, which hold a recipe and its encoder or custom vectors. */
public final class RecipeSections {
    private RecipeSections() {}

    public static void write(Recipe recipe, ModelWriter out) throws IOException {
        out.optional("ENCD", recipe.encoder().map(SentenceEncoder::reference), RecipeSections::writeEncoder);
        Optional<VectorTable> custom = recipe.vectorTable()
                .filter(table -> !table.isBuiltIn() && recipe.encoder().isEmpty());
        out.optional("VECS", custom, (table, to) -> to.writeBlock(table.toBytes()));
        out.section("RECP", to -> to.writeText(recipe.toString()));
    }

    public static Recipe read(ModelContainer file) {
        Optional<VectorTable> custom = file.optional("VECS", from -> VectorTable.parse(from.readBlock("vector table")));
        String text = file.required("RECP", from -> from.readText("recipe"));
        if (file.has("ENCD")) {
            SentenceEncoder encoder = new SentenceEncoder(file.required("ENCD", RecipeSections::readEncoder));
            return Recipe.parse(text, List.of(VectorTable.ofEncoder(encoder)));
        }
        return Recipe.parse(text, custom.stream().toList());
    }

    private static void writeEncoder(EncoderReference encoder, ModelWriter to) throws IOException {
        to.writeText(encoder.folder());
        to.writeText(encoder.graph());
        to.writeText(encoder.hash());
        to.writeText(encoder.prefix());
        int dimensions = encoder.probe().length;
        to.writeInt(dimensions);
        to.writeEach(dimensions, d -> to.writeFloat(encoder.probe()[d]));
        to.writeEach(dimensions, d -> to.writeFloat(encoder.centre()[d]));
    }

    private static EncoderReference readEncoder(ModelReader from) {
        String folder = from.readText("encoder folder");
        String graph = from.readText("encoder file");
        String hash = from.readText("encoder hash");
        String prefix = from.readText("encoder prefix");
        int dimensions = from.readCount(2L * Float.BYTES, "encoder dimensions");
        return new EncoderReference(
                folder,
                graph,
                hash,
                prefix,
                from.readFloats(dimensions, "encoder probe"),
                from.readFloats(dimensions, "encoder centre"));
    }
}

package org.parasift.builder.cache;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.model.NewsParts;

/** The result of a stage that trains only parts of a model, with their entries for its manifest. */
public record StageParts(NewsParts parts, Map<String, String> manifest) {
    private static final List<String> TAGS = List.of("TOPC", "TOPV", "LGID", "SEGM", "MANI");

    public StageParts {
        manifest = Map.copyOf(manifest);
    }

    static StageParts parse(byte[] bytes) {
        ModelContainer file = new ModelContainer(ModelContainer.open(bytes), TAGS);
        return new StageParts(NewsParts.read(file), file.required("MANI", ModelContainer::readManifest));
    }

    byte[] bytes() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ModelContainer.write(parts.formatVersion(), this::write, bytes);
        return bytes.toByteArray();
    }

    private void write(ModelWriter out) throws IOException {
        parts.write(Optional.empty(), out);
        out.section("MANI", to -> to.writeMap(new TreeMap<>(manifest), to::writeText, to::writeText));
    }
}

package org.parasift.builder.cache;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.NewsParts;
import org.parasift.train.internal.text.Hashes;

/** Stores the results of stages as files in the model format. */
public final class StageCodecs {
    public static final Codec<Model> MODEL = new Codec<>() {
        @Override
        public List<byte[]> encode(Model model) throws IOException {
            return MODELS.encode(List.of(model));
        }

        @Override
        public Model decode(List<byte[]> files) throws IOException {
            return MODELS.decode(files).getFirst();
        }
    };

    public static final Codec<StageParts> PARTS = new Codec<>() {
        @Override
        public List<byte[]> encode(StageParts parts) throws IOException {
            return List.of(parts.bytes());
        }

        @Override
        public StageParts decode(List<byte[]> files) {
            return StageParts.parse(files.getFirst());
        }
    };

    private StageCodecs() {}

    /** Identifies a model in a cache key. */
    public static String hash(Model model) throws IOException {
        return Hashes.sha256(MODEL.encode(model).getFirst());
    }

    /** Identifies parts in a cache key. */
    public static String hash(NewsParts parts) throws IOException {
        return Hashes.sha256(new StageParts(parts, Map.of()).bytes());
    }
}

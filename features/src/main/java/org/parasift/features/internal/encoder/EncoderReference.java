package org.parasift.features.internal.encoder;

import java.util.Map;
import java.util.stream.IntStream;

/**
 * What a model file stores about its sentence encoder.
 *
 * @param folder the path of the encoder as it was given for training, with forward slashes
 * @param graph the path of the ONNX file within the folder
 * @param hash see {@link EncoderRuntime.Folder#hash}
 * @param prefix is put before every text
 * @param probe the vector of a fixed text, which the encoder must reproduce
 * @param centre is subtracted from every vector
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record EncoderReference(String folder, String graph, String hash, String prefix, float[] probe, float[] centre) {
    private static final int SHORT_HASH = 12;

    public EncoderReference {
        if (!hash.matches("[0-9a-f]{64}")) {
            throw new IllegalArgumentException("encoder hash '" + hash + "' (expected 64 hexadecimal digits)");
        }
        if (probe.length == 0 || probe.length != centre.length) {
            throw new IllegalArgumentException("encoder vectors of " + probe.length + " and " + centre.length
                    + " dimensions (expected equally many, and some)");
        }
        if (!IntStream.range(0, probe.length).allMatch(d -> Float.isFinite(probe[d]) && Float.isFinite(centre[d]))) {
            throw new IllegalArgumentException("an encoder vector is not finite");
        }
    }

    /** Returns the name of the encoder's folder. */
    public String name() {
        return folder.substring(folder.lastIndexOf('/') + 1);
    }

    /** Returns the name that identifies the encoder in a recipe. */
    public String tableName() {
        return "encoder-" + shortened(hash);
    }

    /** Describes the encoder in the manifest of a model. */
    public Map<String, String> manifest() {
        return Map.of("encoder", name(), "encoder.file", graph, "encoder.prefix", prefix, "encoder.sha256", hash);
    }

    EncoderReference withCentre(float[] other) {
        return new EncoderReference(folder, graph, hash, prefix, probe, other);
    }

    static String shortened(String hash) {
        return hash.substring(0, SHORT_HASH);
    }
}

package org.parasift.features.internal.encoder;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The service that runs sentence encoders. All methods are thread-safe, and fail with {@link EncoderException}. */
public interface EncoderRuntime {
    /** Reads the settings of an encoder for a new model, and hashes its files. */
    Folder read(Path folder);

    /**
     * Reads an encoder as it was read for a stored model, also by an earlier release. The result has the model's hash only if
     * the folder holds the model's encoder.
     */
    Folder readStored(Path folder, String graph, String hash);

    /** The files of an encoder. */
    interface Folder {
        Path path();

        /** Returns the path of the ONNX file within the folder, with forward slashes. */
        String graph();

        /** Returns the SHA-256 of everything that determines the vectors, in hexadecimal. */
        String hash();

        /** Returns the prefix for a new model: the given one or, if that is null, the folder's default prompt. */
        String prefix(@Nullable String given);

        /** Returns the number of tokens after which a text is truncated. */
        int maxTokens();

        /** Loads the encoder, or returns the loaded one with the same hash. */
        Encoder load();
    }

    /** Encodes a text on the calling thread. The result depends on nothing but the text. */
    interface Encoder {
        Encoding encode(String text);

        /** Describes how the vectors of a text's tokens become one, as in {@code mean pooling}. */
        String pooling();
    }

    /** A vector of length 1, and whether its text exceeded the length limit. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Encoding(float[] vector, boolean isTruncated) {}
}

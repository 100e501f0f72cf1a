package org.parasift.features.internal.encoder;

import java.nio.file.Path;
import java.util.Optional;

/** The service that runs sentence encoders. All methods are thread-safe, and fail with {@link EncoderException}. */
public interface EncoderRuntime {
    /** Reads the settings of an encoder and hashes its files. If the folder has the ONNX file {@code preferred}, that one is used. */
    Folder read(Path folder, Optional<String> preferred);

    /** The files of an encoder. */
    interface Folder {
        Path path();

        /** Returns the path of the ONNX file within the folder, with forward slashes. */
        String graph();

        /** Returns the SHA-256 of everything that determines the vectors, in hexadecimal. */
        String hash();

        /** Names the method that turns the vectors of a text's tokens into one. */
        String pooling();

        /** Returns the number of tokens after which a text is truncated. */
        int maxTokens();

        /** Loads the encoder, or returns the loaded one with the same hash. */
        Encoder load();
    }

    /** Encodes a text on the calling thread. The result depends on nothing but the text. */
    interface Encoder {
        Encoding encode(String text);
    }

    /** A vector of length 1, and whether its text exceeded the length limit. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Encoding(float[] vector, boolean isTruncated) {}
}

package org.parasift.encoder.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import org.parasift.features.internal.encoder.EncoderException;
import org.parasift.features.internal.encoder.EncoderRuntime;

/** Provides the encoders of Hugging Face folders. It contacts no host, and loads native code only from its own jars. */
public final class OnnxEncoders implements EncoderRuntime {
    @Override
    public Folder read(Path folder, Optional<String> preferred) {
        try {
            return EncoderFolder.read(folder, preferred);
        } catch (IOException | UncheckedIOException e) {
            throw new EncoderException(folder + " cannot be read: " + e, "check its permissions", e);
        }
    }
}

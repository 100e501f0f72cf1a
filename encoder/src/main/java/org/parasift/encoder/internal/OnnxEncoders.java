package org.parasift.encoder.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.parasift.features.internal.encoder.EncoderRuntime;

/** Provides the encoders of Hugging Face folders. It contacts no host, and loads native code only from its own jars. */
public final class OnnxEncoders implements EncoderRuntime {
    @Override
    public Folder read(Path folder) {
        try {
            return EncoderFolder.read(folder);
        } catch (IOException | UncheckedIOException e) {
            throw Failures.unreadable(folder, e);
        }
    }

    @Override
    public Folder readStored(Path folder, String graph, String hash) {
        try {
            return EncoderFolder.readStored(folder, graph, hash);
        } catch (IOException | UncheckedIOException e) {
            throw Failures.unreadable(folder, e);
        }
    }
}

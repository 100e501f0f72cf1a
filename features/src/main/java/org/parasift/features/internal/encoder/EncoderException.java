package org.parasift.features.internal.encoder;

import org.jspecify.annotations.Nullable;

/** Signals a missing, different, damaged or unsupported sentence encoder. The message ends with the next step. */
public final class EncoderException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public EncoderException(String problem, String nextStep) {
        this(problem, nextStep, null);
    }

    public EncoderException(String problem, String nextStep, @Nullable Throwable cause) {
        super(problem + " (" + nextStep + ")", cause);
    }
}

package org.parasift.encoder.internal;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.encoder.EncoderException;

/** Words the errors about an encoder's files. */
final class Failures {
    private static final String EXAMPLE = "HF_HUB_DISABLE_TELEMETRY=1 hf download Xenova/all-MiniLM-L6-v2"
            + " onnx/model.onnx --local-dir all-MiniLM-L6-v2"
            + " && HF_HUB_DISABLE_TELEMETRY=1 hf download sentence-transformers/all-MiniLM-L6-v2"
            + " --include '*.json' --local-dir all-MiniLM-L6-v2";

    private Failures() {}

    static EncoderException incomplete(Path folder, String problem) {
        return new EncoderException(
                folder + ": " + problem,
                "expected a folder with tokenizer.json and an ONNX file; download one with a command such as: "
                        + EXAMPLE);
    }

    static EncoderException damaged(Path file, String problem, @Nullable Throwable cause) {
        return new EncoderException(
                file + " is damaged or in an unknown format: " + firstLine(problem), "download it again", cause);
    }

    static EncoderException unsupported(Path file, String problem) {
        return new EncoderException(
                file + " is not supported: " + firstLine(problem),
                "use another sentence encoder, such as Xenova/all-MiniLM-L6-v2");
    }

    static EncoderException unreadable(Path folder, Exception cause) {
        return new EncoderException(folder + " cannot be read: " + cause, "check its permissions", cause);
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElse("");
    }
}

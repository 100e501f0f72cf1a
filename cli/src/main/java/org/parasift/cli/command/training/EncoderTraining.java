package org.parasift.cli.command.training;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.common.Console;
import org.parasift.cli.common.ProgressBar;
import org.parasift.cli.internal.encoder.EncoderMessages;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Corpus;
import picocli.CommandLine.Option;

/** The part of {@code train} that opens a sentence encoder, encodes the texts and describes the result. */
final class EncoderTraining {
    @Option(
            names = "--encoder-prefix",
            paramLabel = "TEXT",
            description = "Put this before every text for the encoder, such as 'query: ' for e5 (default: the"
                    + " folder's prompt). The model remembers it.")
    private @Nullable String prefix;

    private @Nullable SentenceEncoder encoder;

    /** Opens the encoder. This precedes reading the data, so that a wrong folder is reported at once. */
    void open(Path folder) {
        encoder = SentenceEncoder.forTraining(folder, prefix);
    }

    /** Encodes the texts and returns their vectors, if an encoder is open. */
    Optional<VectorTable> encode(Console console, Corpus corpus) {
        if (encoder == null) {
            return Optional.empty();
        }
        try (ProgressBar bar = console.progress(false)) {
            bar.step(0, "encoding " + NumberFormats.count(corpus.counted().size(), "text"));
            encoder.fit(EncoderMessages.texts(corpus), EncoderMessages.progress(bar));
        }
        return Optional.of(VectorTable.ofEncoder(encoder));
    }

    /** Returns the summary's lines about the encoder, given the recipe of the saved model; nothing if none is open. */
    List<String> summary(Recipe saved) {
        if (encoder == null) {
            return List.of();
        }
        String used = encoder.reference().prefix();
        return List.of(
                encoder.reference().name() + " (" + encoder.reference().graph() + "): " + encoder.dimensions()
                        + " dimensions, " + encoder.pooling()
                        + (used.isEmpty() ? "" : ", prefix '" + used.replace("\n", "\\n") + "'"),
                EncoderMessages.truncation(encoder),
                saved.encoder().isPresent()
                        ? "The model needs this encoder; if you move the model, put the folder next to it."
                        : "A model without the encoder scored best, so the saved model does not need it.");
    }
}

package org.parasift.cli.internal.encoder;

import java.util.List;
import org.parasift.cli.common.Console;
import org.parasift.cli.common.ProgressBar;
import org.parasift.features.internal.encoder.SentenceEncoder;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;

/** Shows the progress of a sentence encoder, and says what it truncated. Each method ignores a recipe without an encoder. */
public final class EncoderMessages {
    private EncoderMessages() {}

    /** Encodes the labelled texts that a model is about to score, with progress and the number of truncated ones. */
    public static void encode(Console console, Recipe recipe, Corpus corpus) {
        recipe.encoder().ifPresent(encoder -> {
            try (ProgressBar bar = console.progress(false)) {
                encoder.encodeAll(texts(corpus), progress(bar));
            }
        });
        warnIfTruncated(console, recipe);
    }

    /** Counts the truncated texts. */
    public static void warnIfTruncated(Console console, Recipe recipe) {
        recipe.encoder()
                .filter(encoder -> encoder.truncated() > 0)
                .ifPresent(encoder -> console.complain(truncation(encoder)));
    }

    /** States the length limit, for a command that scores a paragraph several times and so cannot count the truncated ones. */
    public static void stateLimit(Console console, Recipe recipe) {
        recipe.encoder()
                .ifPresent(encoder ->
                        console.say("encoder   " + encoder.reference().name() + " reads only the first "
                                + encoder.folder().maxTokens() + " tokens of each paragraph"));
    }

    public static String truncation(SentenceEncoder encoder) {
        return NumberFormats.count(encoder.truncated(), "text") + " truncated to the encoder's limit of "
                + encoder.folder().maxTokens() + " tokens";
    }

    public static List<String> texts(Corpus corpus) {
        return corpus.counted().stream().map(Example::text).toList();
    }

    public static SentenceEncoder.Progress progress(ProgressBar bar) {
        return (done, total) -> bar.show(
                (double) done / total,
                () -> "encoded " + NumberFormats.grouped(done) + " of " + NumberFormats.count(total, "text"));
    }
}

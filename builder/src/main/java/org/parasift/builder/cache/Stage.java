package org.parasift.builder.cache;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.parasift.train.internal.settings.Settings;

/**
 * A cached step in training the built-in model, with the sections of the settings that it depends on. A stage inherits the
 * sections of the stage whose result it uses. It receives no other settings, so none can be missing from its cache key.
 */
public enum Stage {
    TOPIC_MODEL("seed", "topic"),
    LANGUAGE_IDENTIFIER("seed", "language-id"),
    /** Is not cached, and only selects the settings for reading the texts. */
    DATA("data"),
    SEGMENTS(DATA, "seed", "folds", "other-languages", "segments"),
    NETWORK(DATA, "seed", "word-vectors", "second-stage", "other-languages", "calibration", "network"),
    UNRELATED_PARAGRAPHS(NETWORK, "topic", "unrelated", "passes"),
    OFF_TOPIC_PARAGRAPHS(UNRELATED_PARAGRAPHS, "off-topic");

    @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list
    private final List<String> sections;

    /** Computes a stage's result from its settings. */
    public interface Computation<T> {
        T run(Settings settings) throws IOException;
    }

    Stage(String... sections) {
        this.sections = List.of(sections);
    }

    Stage(Stage upstream, String... sections) {
        this.sections =
                Stream.concat(upstream.sections.stream(), Stream.of(sections)).toList();
    }

    /** Returns the settings that this stage may read. */
    public Settings select(Settings all) {
        return all.only(sections);
    }

    /**
     * Returns this stage's result from the cache, or computes it.
     *
     * @param inputs what the result depends on apart from the settings and the code, such as the hashes of files
     */
    public <T> T run(
            StageCache cache, Settings all, Map<String, String> inputs, Codec<T> codec, Computation<T> computation)
            throws IOException {
        Settings own = select(all);
        Map<String, String> key = new TreeMap<>(inputs);
        key.putAll(own.manifest());
        return cache.get(name().toLowerCase(Locale.ROOT).replace('_', ' '), key, codec, () -> computation.run(own));
    }
}

package org.parasift.classify.internal.parts.settings;

import java.io.IOException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;

/** A model's value for each {@link PassSetting}. Immutable and thread-safe. */
public final class PassSettings {

    /** The values of a model that stores none. */
    public static final PassSettings DEFAULT = of(Map.of());

    /** Keeps every score finite. */
    private static final int LIMIT = 100_000;

    private final SortedMap<String, Double> stored;
    private final double[] values;

    private PassSettings(SortedMap<String, Double> stored) {
        this.stored = stored;
        this.values = Stream.of(PassSetting.values())
                .mapToDouble(setting -> stored.getOrDefault(setting.key(), setting.defaultValue))
                .toArray();
    }

    /** Returns the settings with some values by key, and throws {@link IllegalArgumentException} if one is invalid. */
    public static PassSettings of(Map<String, Double> values) {
        values.forEach(PassSettings::requireValid);
        return new PassSettings(new TreeMap<>(values));
    }

    private static void requireValid(String key, double value) {
        if (Stream.of(PassSetting.values()).noneMatch(setting -> setting.key().equals(key))) {
            throw new IllegalArgumentException("the setting '" + key + "' is unknown to this version");
        }
        if (!(Math.abs(value) <= LIMIT)) {
            throw new IllegalArgumentException(
                    "the setting " + key + " is " + value + " (expected -" + LIMIT + " to " + LIMIT + ")");
        }
    }

    public double get(PassSetting setting) {
        return values[setting.ordinal()];
    }

    /** Returns a copy with one other value. */
    public PassSettings with(PassSetting setting, double value) {
        Map<String, Double> changed = new TreeMap<>(stored);
        changed.put(setting.key(), value);
        return of(changed);
    }

    /** Returns whether there is nothing to store. */
    public boolean isDefault() {
        return stored.isEmpty();
    }

    /** Returns whether the topic filter reads a story again without its spam. */
    public boolean rereadsTopic() {
        return get(PassSetting.TOPIC_SPAM) < 1;
    }

    /** Returns whether the scores for unrelated paragraphs change predictions. */
    public boolean removesUnrelated() {
        return get(PassSetting.REMOVES_UNRELATED) > 0;
    }

    /** Returns whether the pass for unrelated paragraphs depends on the topic even if the filter is off. */
    public boolean needsTopic() {
        return get(PassSetting.SOFT_NEWS_TOPIC) > 0;
    }

    /** Returns the settings for a replaced topic model. One for another topic cannot tell what is geopolitics. */
    public PassSettings forTopicModel(boolean hasSameTopic) {
        PassSettings own = isDefault() ? this : with(PassSetting.TOPIC_SINGLE_BONUS, 0);
        if (get(PassSetting.TOPIC_ENGLISH_SINGLE_BONUS) != 0) {
            own = own.with(PassSetting.TOPIC_ENGLISH_SINGLE_BONUS, 0);
        }
        return needsTopic() && !hasSameTopic ? own.with(PassSetting.SOFT_NEWS_TOPIC, 1) : own;
    }

    /** Writes the contents of the section {@code PASS}. */
    public void write(ModelWriter to) throws IOException {
        to.writeMap(stored, to::writeText, to::writeDouble);
    }

    public static PassSettings read(ModelReader from) {
        return of(from.readMap(
                Integer.BYTES + Double.BYTES,
                "settings",
                () -> from.readText("setting"),
                () -> from.readDouble("value")));
    }
}

package org.parasift.train.internal.settings;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.stream.Resources;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.fit.TreeSpec;

/**
 * Validated training settings, by key. Immutable and thread-safe.
 *
 * <p>To add a setting, add it with a comment to a default file and read it where it is used. The first word
 * of its key is its section, which decides the stages that can read it. The last word is its {@link ValueType}.
 */
public final class Settings {
    private static final String DEFAULT_FILE = "training.properties";
    private static final String MANIFEST_PREFIX = "settings.";

    private static final Settings DEFAULTS =
            new Settings(new TreeMap<>()).withAll(DEFAULT_FILE, Property.parse(DEFAULT_FILE, defaultFile()));

    private final SortedMap<String, String> values;

    private Settings(SortedMap<String, String> values) {
        this.values = values;
    }

    /** Returns the settings of topic and markup models. */
    public static Settings defaults() {
        return DEFAULTS;
    }

    /** Returns the default settings file, with its comments. */
    public static String defaultFile() {
        return Resources.text(Settings.class, DEFAULT_FILE);
    }

    /**
     * Returns a copy in which the entries of a file are added or replaced.
     *
     * @throws InputException if a value is invalid
     */
    public Settings withAll(String file, List<Property> entries) {
        SortedMap<String, String> changed = new TreeMap<>(values);
        entries.forEach(entry -> changed.put(entry.key(), normalize(file, entry)));
        return new Settings(changed);
    }

    private static String normalize(String file, Property property) {
        ValueType type = ValueType.of(property.key());
        String entry = property.key() + " = " + Quoting.quote(property.value());
        return type.normalizer()
                .apply(property.value())
                .orElseThrow(() -> new InputException(file, property.line(), entry, type.expected()));
    }

    /** Returns a copy in which an existing setting has another whole number. */
    public Settings with(String key, long number) {
        return with(key, Long.toString(number));
    }

    /** Returns a copy in which an existing setting has another value, written as in a settings file. */
    public Settings with(String key, String text) {
        SortedMap<String, String> changed = new TreeMap<>(values);
        changed.replace(key, value(key), normalize("settings", new Property(0, key, text)));
        return new Settings(changed);
    }

    /** Returns only the keys of some sections. Reading any other key from the result is an error. */
    public Settings only(Collection<String> sections) {
        SortedMap<String, String> kept = new TreeMap<>(values);
        kept.keySet().removeIf(key -> !sections.contains(section(key)));
        return new Settings(kept);
    }

    /** Returns all keys but those of one section. */
    public Settings without(String section) {
        SortedMap<String, String> kept = new TreeMap<>(values);
        kept.keySet().removeIf(key -> section(key).equals(section));
        return new Settings(kept);
    }

    private static String section(String key) {
        return key.split("\\.", 2)[0];
    }

    /** Returns the settings as manifest entries, whose keys start with {@code settings.}. */
    public SortedMap<String, String> manifest() {
        SortedMap<String, String> manifest = new TreeMap<>();
        values.forEach((key, value) -> manifest.put(MANIFEST_PREFIX + key, value));
        return manifest;
    }

    /** Returns the keys, sorted. */
    public Set<String> keys() {
        return Collections.unmodifiableSet(values.keySet());
    }

    public long seed() {
        return Long.parseLong(value("seed"));
    }

    public boolean flag(String key) {
        return Boolean.parseBoolean(value(key));
    }

    public int integer(String key) {
        return Integer.parseInt(value(key));
    }

    public double number(String key) {
        return Double.parseDouble(value(key));
    }

    /** Returns a number in single precision. */
    public float floatNumber(String key) {
        return Float.parseFloat(value(key));
    }

    /** Returns the items of a list, sorted. */
    public List<String> list(String key) {
        return ValueType.items(value(key));
    }

    /** Returns the hyperparameters of the ensemble whose keys start with a prefix, such as {@code markup.first}. */
    public TreeSpec trees(String prefix) {
        return new TreeSpec(
                integer(prefix + ".rounds"),
                integer(prefix + ".depth"),
                number(prefix + ".learning-rate"),
                number(prefix + ".row-subsample"),
                number(prefix + ".column-subsample"),
                number(prefix + ".min-child-weight"),
                number(prefix + ".lambda"));
    }

    private String value(String key) {
        String value = values.get(key);
        if (value == null) {
            throw new IllegalArgumentException("the setting " + key + " does not exist, or belongs to another stage");
        }
        return value;
    }
}

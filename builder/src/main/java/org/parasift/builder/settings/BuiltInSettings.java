package org.parasift.builder.settings;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.io.internal.stream.Resources;
import org.parasift.io.internal.stream.Suggestion;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.settings.Property;
import org.parasift.train.internal.settings.Settings;

/** Reads the settings of the built-in models: those of {@code built-in.properties}, and the shared {@link Settings#defaults}. */
public final class BuiltInSettings {
    private static final String FILE = "built-in.properties";
    private static final String TEXT = Resources.text(BuiltInSettings.class, FILE);
    private static final Settings DEFAULTS = Settings.defaults().withAll(FILE, Property.parse(FILE, TEXT));

    private BuiltInSettings() {}

    /** Returns the settings with which the built-in models were trained. */
    public static Settings defaults() {
        return DEFAULTS;
    }

    /** Returns all defaults as one file, with their comments. */
    public static String defaultFile() {
        return TEXT + "\n\n" + Settings.defaultFile();
    }

    /**
     * Reads a properties file whose entries override the defaults.
     *
     * @throws InputException if a key is unknown or repeated, or a value is invalid
     */
    public static Settings read(Path file) throws IOException {
        String name = file.toString();
        List<Property> entries = Property.parse(name, text(file));
        Map<String, Integer> lines = new HashMap<>();
        for (Property property : entries) {
            requireKnown(name, property);
            Integer earlier = lines.put(property.key(), property.line());
            if (earlier != null) {
                String problem = property.key() + " is already set on line " + earlier;
                throw new InputException(name, property.line(), problem, "each key once");
            }
        }
        return DEFAULTS.withAll(name, entries);
    }

    /** Reads UTF-8. Other bytes are harmless in a comment, and make a key or value invalid. */
    private static String text(Path file) throws IOException {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IOException(IoMessages.of(file.toString(), e), e);
        }
    }

    private static void requireKnown(String file, Property property) {
        if (!DEFAULTS.keys().contains(property.key())) {
            String problem = "unknown setting " + Quoting.quote(property.key());
            String likely = Suggestion.of(property.key(), DEFAULTS.keys())
                    .map(key -> ", such as " + key)
                    .orElse("");
            throw new InputException(file, property.line(), problem, "a key from train --print-settings" + likely);
        }
    }
}

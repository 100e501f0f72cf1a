package org.parasift.train.io;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Resolves charset names as browsers do, following the <a
 * href="https://encoding.spec.whatwg.org/#names-and-labels">Encoding Standard</a>. For example, {@code iso-8859-1}
 * means windows-1252, and {@code gb2312} means GB 18030.
 */
public final class Charsets {
    /** The most common charset of Western text that is not UTF-8. */
    public static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

    private static final Map<String, Charset> BY_LABEL = load();

    private Charsets() {}

    /** Returns the charset with this name in any case, or empty if it is unknown or unavailable. */
    public static Optional<Charset> ofLabel(String label) {
        return Optional.ofNullable(BY_LABEL.get(label.strip().toLowerCase(Locale.ROOT)));
    }

    /**
     * Like {@link #ofLabel}, for the charset declared in a {@code meta} element. UTF-16 means UTF-8 there, because the
     * element was readable as ASCII.
     */
    public static Optional<Charset> ofMeta(String label) {
        return label.strip().equalsIgnoreCase("x-user-defined")
                ? Optional.of(WINDOWS_1252)
                : ofLabel(label).map(set -> set.name().startsWith("UTF-16") ? StandardCharsets.UTF_8 : set);
    }

    /** Each line of the table: Java's name, then labels. */
    private static Map<String, Charset> load() {
        Map<String, Charset> byLabel = new HashMap<>();
        Resources.text(Charsets.class, "charsets.txt").lines().forEach(line -> {
            String[] names = line.split(" ", -1);
            for (int i = 1; i < names.length && Charset.isSupported(names[0]); i++) {
                byLabel.put(names[i], Charset.forName(names[0]));
            }
        });
        return Collections.unmodifiableMap(byLabel);
    }
}

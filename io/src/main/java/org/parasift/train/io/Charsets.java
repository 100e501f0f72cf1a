package org.parasift.train.io;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Character sets by the names that pages, servers and people give them. The names mean what they mean to a browser, as the
 * <a href="https://encoding.spec.whatwg.org/#names-and-labels">Encoding Standard</a> lists them: {@code iso-8859-1} and
 * {@code us-ascii} are windows-1252, {@code gb2312} is read as GB 18030, which holds it.
 */
public final class Charsets {
    /** What most Western text that is not UTF-8 is in. */
    public static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

    private static final Map<String, Charset> BY_LABEL = load();

    private Charsets() {}

    /** The character set that a name stands for, in any letter case; empty if nobody knows it, or Java lacks it. */
    public static Optional<Charset> ofLabel(String label) {
        return Optional.ofNullable(BY_LABEL.get(label.strip().toLowerCase(Locale.ROOT)));
    }

    /**
     * The character set that a page means by a name in its own {@code meta} element. Whoever could read that element as
     * ASCII doesn't have UTF-16 before him, so the page is in UTF-8 then.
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
